// Types of <dynamo-playground>, the element that embed.js defines.

/** What a frame of the playground shows, and how. */
export interface DynamoPlaygroundAttributes {
  /** Where the playground is published; wanted only where a bundler has packed the script. */
  home?: string;
  /** A run of the gallery, such as `the-write-that-survives`. */
  open?: string;
  /** Any run, as Share writes it behind `run=`. */
  run?: string;
  /** A lesson, such as `the-hint-that-comes-home`. */
  lesson?: string;
  /** A practice set, such as `clocks:2,quorum:1`. */
  practice?: string;
  /** The seed of the practice set. Without it, each student gets different problems. */
  seed?: string | number;
  /** A custom lesson, as Share writes it after `md=`. */
  md?: string;
  /** A step of the lesson, from 1. */
  step?: string | number;
  /** The moment, such as `2s`. */
  t?: string;
  /** The key in focus. */
  key?: string;
  /** The live view beside the ring. */
  view?: "replicas" | "versions" | "merkle" | "gossip";
  /** Without it, the system's. */
  theme?: "light" | "dark";
  /** What a reader can do: everything, play and go to a moment, or look. `time` without it. */
  controls?: "all" | "time" | "none";
  /** What the frame is called for readers who do not see it. */
  title?: string;
}

declare global {
  interface HTMLElementTagNameMap {
    "dynamo-playground": HTMLElement;
  }
}
