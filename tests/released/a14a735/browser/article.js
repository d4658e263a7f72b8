// Connects each figure to the buttons in its caption. They apply once each, in reading order, and
// the element's queue makes them tell the same story however fast they are pressed.

/**
 * Unlike `disabled`, this lets a button keep the keyboard focus.
 * @param {Element} button
 * @param {boolean} isAvailable
 */
function setAvailable(button, isAvailable) {
  button.setAttribute("aria-disabled", String(!isAvailable));
}

/** @param {HTMLElement} figure */
function connect(figure) {
  const playground = figure.querySelector("dynamo-playground");
  const reset = figure.querySelector("[type=reset]");
  const status = figure.querySelector("output");
  if (!playground || !reset || !status) return;
  const steps = [...figure.querySelectorAll("[data-queue]")];
  let pressed = 0;
  let isReady = false;

  const update = () => {
    steps.forEach((step, index) => setAvailable(step, index === pressed));
    setAvailable(reset, pressed > 0);
  };

  for (const step of steps) {
    step.addEventListener("click", async () => {
      if (step !== steps[pressed]) return;
      pressed += 1;
      update();
      // A figure that is out of sight would skip to the result.
      figure.scrollIntoView({ block: "nearest" });
      if (!isReady) status.value = "Loading the simulator …";
      step.setAttribute("data-state", "playing");
      try {
        await playground.queue(step.getAttribute("data-queue") ?? "");
        step.setAttribute("data-state", "done");
      } catch (error) {
        // Reset aborts the commands that are still waiting.
        if (error instanceof Error && error.name !== "AbortError") status.value = error.message;
      }
    });
  }

  reset.addEventListener("click", () => {
    if (pressed === 0) return;
    playground.reset();
    pressed = 0;
    update();
    status.value = "";
    for (const step of steps) step.removeAttribute("data-state");
  });

  playground.addEventListener("dynamo-ready", () => {
    isReady = true;
    status.value = "";
  });
  update();
}

document.querySelectorAll("figure").forEach(connect);
