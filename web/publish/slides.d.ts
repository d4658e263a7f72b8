// The type of the global that slides.js defines.

/** A reveal.js plugin: `Reveal.initialize({ plugins: [DynamoSlides] })`. */
export interface DynamoSlidesPlugin {
  id: "dynamo";
  /** reveal.js calls this with its API. */
  init(deck: object): void;
}

declare global {
  var DynamoSlides: DynamoSlidesPlugin & (() => DynamoSlidesPlugin);
}
