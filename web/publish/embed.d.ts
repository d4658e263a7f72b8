// Types of <dynamo-playground>, the element that embed.js defines, and of an embed's messages.

/** A control that `controls` can list. */
export type DynamoControl =
  | "put" | "get" | "delete" | "key" | "client" | "crash" | "partition" | "conflict" | "n" | "r" | "w" | "sloppy"
  | "add-node" | "add-keys" | "tokens" | "weight" | "merkle" | "traffic";

/** The attributes of the element. Each may change at any time. */
export interface DynamoPlaygroundAttributes {
  /** Where the playground is published. It is needed only if a bundler has packed the script. */
  home?: string;
  /** A built-in example, such as `the-write-that-survives`. */
  open?: string;
  /** A chapter of the tour, such as `handoff`. */
  chapter?: string;
  /** A script as plain text, with one command per line. */
  script?: string;
  /** Any run, as Share writes it after `run=`. */
  run?: string;
  /** A built-in lesson, such as `the-hint-that-comes-home`. */
  lesson?: string;
  /** A practice set, such as `clocks:2,quorum:1`. */
  practice?: string;
  /** The seed of the practice set. Without it, each student gets different problems. */
  seed?: string | number;
  /** Gives a student different problems in two assignments of the same set. */
  salt?: string | number;
  /** A custom lesson, as Share writes it after `md=`. */
  md?: string;
  /** A step of the lesson, from 1. */
  step?: string | number;
  /** The simulation time, such as `2s`, or `end`. Without it, a run shows its poster until it plays. */
  t?: string;
  /** The key in focus. */
  key?: string;
  /** The same as `key`, which React keeps for itself. */
  "focus-key"?: string;
  /** The live view beside the ring. With `none`, the run opens no view by itself either. */
  view?: "replicas" | "versions" | "messages" | "merkle" | "gossip" | "load" | "traffic" | "none";
  /** What the stage shows: one key, all keys or gossip. */
  mode?: "key" | "keys" | "traffic" | "merkle" | "gossip";
  /** The default follows the system. */
  theme?: "light" | "dark";
  /**
   * What a reader can do: everything, play and seek, only look, or use a list of controls such as `put,get,crash`.
   * The default is `all` in free play, else `time`.
   */
  controls?: "all" | "time" | "none" | DynamoControl | `${DynamoControl},${string}`;
  /** If present, a presenter's clicker steps through the embed; see slides.js. */
  clicker?: boolean | string;
  /** If present, a run plays once when it comes into view, unless the reader prefers reduced motion. */
  autoplay?: boolean | string;
  /** If present, the reader can merge siblings, also without the other controls. */
  merge?: boolean | string;
  /** If present, the reader can switch nodes off and on, also without the other controls. Lessons ignore it. */
  power?: boolean | string;
  /** If present, a drawing shows whether the quorums of the latest put and get overlap. A `view` replaces it. */
  quorums?: boolean | string;
  /** With `lazy`, it loads only when it is near the window or gets a command. */
  loading?: "eager" | "lazy";
  /** The visible title, in place of that of the run. */
  heading?: string;
  /** Plain text below the title. */
  description?: string;
  /** The iframe's sandbox, in place of the default one. */
  sandbox?: string;
  /** The iframe's name for screen readers. The default is `heading`. */
  title?: string;
}

type Properties = {
  [Name in Exclude<keyof DynamoPlaygroundAttributes, "title">]: Required<DynamoPlaygroundAttributes>[Name] | null;
};

/** The element. Each attribute is also a property, which reads as a string; `null` removes it. */
export interface DynamoPlaygroundElement extends HTMLElement, Properties {
  /** Plays a command such as `crash n3` as a click would, once the embed has loaded. */
  act(line: string): void;
  /**
   * Plays commands and `wait` lines one after another, following the script and earlier calls.
   * Resolves with the results of their requests. A reset rejects it with an `AbortError`.
   */
  queue(lines: string | readonly string[]): Promise<DynamoResult[]>;
  /** Resolves with the URL of the playground with the run as it is now. A lesson rejects it. */
  link(): Promise<string>;
  /** Plays to the end, or again from the start. */
  play(): void;
  /** Pauses playback and the queue. */
  pause(): void;
  /** Returns to what the attributes open, and empties the queue. */
  reset(): void;
}

/** How a request has ended for its client. */
export interface DynamoResult {
  /** Such as `c1`. */
  client: string;
  operation: "put" | "get" | "delete";
  key: string;
  /** After `unknown`, a write may or may not have been stored. */
  outcome: "ok" | "failed" | "unknown";
  /** The value that a put sent, or those that a get returned: several for siblings, none if not found. */
  values: string[];
}

/** A command that was invalid or rejected, or a problem with what the embed opens. */
export interface DynamoError {
  message: string;
  /** The command, if the error is about one. */
  line: string | null;
  /** Set if the simulator could not be loaded. The element tries again at its next command. */
  fatal?: true;
}

/** The events of the element. They bubble. */
export interface DynamoEventMap {
  "dynamo-ready": CustomEvent<object>;
  "dynamo-result": CustomEvent<DynamoResult>;
  /** It is also logged to the console, unless a listener calls `preventDefault`. */
  "dynamo-error": CustomEvent<DynamoError>;
}

/** A student's work. A host stores it as it is. */
export interface DynamoState {
  step: number;
  is_done: boolean;
  [field: string]: unknown;
}

/** A graded task, in the terms of SCORM's `cmi.interactions`. */
export interface DynamoInteraction {
  id: string;
  type: "choice" | "fill-in" | "performance";
  response: string;
  solution: string;
  points: number;
}

/** What an embed posts to its parent. */
export type DynamoEmbedMessage =
  | { subject: "lti.frameResize"; type: "dynamo-playground-height"; height: number; queue?: true; link?: true }
  | { subject: "dynamo.ready" }
  | ({ subject: "dynamo.result" } & DynamoResult)
  | ({ subject: "dynamo.error" } & DynamoError)
  | { subject: "dynamo.end"; back: boolean }
  | { subject: "SPLICE.getState"; message_id: string }
  | { subject: "SPLICE.sendEvent"; message_id: string; name: "step"; data: DynamoState }
  | {
    subject: "SPLICE.reportScoreAndState";
    message_id: string;
    /** From 0 to 1. */
    score: number;
    state: DynamoState;
    completed: boolean;
    interactions: DynamoInteraction[];
  };

/** What a host can post to an embed. */
export type DynamoHostMessage =
  | "slide:start"
  | "slide:stop"
  | { subject: "dynamo.act"; line: string }
  | { subject: "dynamo.load" }
  | { subject: "dynamo.step"; back?: boolean }
  | ({ subject: "dynamo.set"; play?: boolean; step?: number } & Pick<DynamoPlaygroundAttributes, "t" | "mode" | "view" | "theme">)
  | {
    subject: "SPLICE.getState.response";
    message_id?: string;
    /** As reported, or as JSON text. */
    state?: DynamoState | string | null;
    user_id?: string | number;
    new_problems?: boolean;
    ungraded?: boolean;
    /** Like `ungraded`, and the lesson ends at its first graded task. */
    preview?: boolean;
    error?: unknown;
  };

/** What a host can also post to an embed: the element's methods. The response repeats the `id`. */
export type DynamoFigureCommand =
  | { subject: "dynamo.queue"; lines: string | readonly string[]; id?: string | number }
  | { subject: "dynamo.play" | "dynamo.pause" | "dynamo.reset" };

/** How an embed responds to `dynamo.queue`. */
export type DynamoQueueResponse =
  | { subject: "dynamo.done"; id?: string | number; results: DynamoResult[] }
  | { subject: "dynamo.rejected"; id?: string | number; name: "Error" | "AbortError"; message: string };

/** The element's `link` as a message. */
export interface DynamoLinkCommand {
  subject: "dynamo.link";
  id?: string | number;
}

/** How an embed responds to `dynamo.link`. */
export type DynamoLinkResponse =
  | { subject: "dynamo.url"; id?: string | number; url: string }
  | Extract<DynamoQueueResponse, { subject: "dynamo.rejected" }>;

declare global {
  interface GlobalEventHandlersEventMap extends DynamoEventMap {}
  interface HTMLElementTagNameMap {
    "dynamo-playground": DynamoPlaygroundElement;
  }
}

type ReactProps = Omit<DynamoPlaygroundAttributes, "key"> & {
  [Name in keyof DynamoEventMap as `on${Name}`]?: (event: DynamoEventMap[Name]) => void;
};

// @ts-ignore React's types need not be installed.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore These two come from React's types.
      "dynamo-playground": DetailedHTMLProps<HTMLAttributes<DynamoPlaygroundElement>, DynamoPlaygroundElement> & ReactProps;
    }
  }
}
