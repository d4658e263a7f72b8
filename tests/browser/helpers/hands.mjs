// Presses and swipes as the browser gets them from a mouse or a finger.
import { rendered } from "./views.mjs";

export const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
export const LAPTOP = { viewport: { width: 1366, height: 700 } };

export async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

// Each event carries its own time, so that a slow machine makes no press slower.
export async function handOn(page) {
  const protocol = await page.context().newCDPSession(page);
  const isFinger = await page.evaluate(() => matchMedia("(pointer: coarse)").matches);
  let timestamp = 0;
  let clicks = 0;
  const touch = (type, ...touchPoints) => protocol.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp });
  const mouse = (type, at, clickCount) => protocol.send("Input.dispatchMouseEvent", { type, ...at, button: "left", clickCount, timestamp });
  // Leaves a second after the last event, which is too long for a double click.
  const begin = () => { timestamp = Math.max(timestamp + 1, Date.now() / 1000); };

  async function downAndUp(at, clickCount) {
    await (isFinger ? touch("touchStart", at) : mouse("mousePressed", at, clickCount));
    timestamp += 0.08;
    await (isFinger ? touch("touchEnd") : mouse("mouseReleased", at, clickCount));
    await rendered(page);
  }

  return {
    async press(at) {
      begin();
      clicks = 1;
      await downAndUp(at, clicks);
    },

    // A further press a pixel beside the first, which the system counts as part of the same click.
    async pressAgain({ x, y }, seconds = 0.15) {
      timestamp += seconds;
      clicks += 1;
      await downAndUp({ x: x + 1, y }, clicks);
    },

    async double(at) {
      await this.press(at);
      await this.pressAgain(at);
    },

    async swipe({ x, y }, across, down) {
      begin();
      await touch("touchStart", { x, y });
      for (let step = 1; step <= 8; step += 1) {
        timestamp += 0.03;
        await touch("touchMove", { x: x + across * step / 8, y: y + down * step / 8 });
      }
      // The finger stops before it lifts, so that the page does not go on scrolling.
      timestamp += 0.3;
      await touch("touchEnd");
      await rendered(page);
    },
  };
}
