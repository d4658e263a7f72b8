// For React 19. The page needs <body data-dynamo-home="https://HOST/">.
import "dynamo-playground/embed.js";
import type { DynamoPlaygroundElement } from "dynamo-playground/embed.js";
import { useRef, useState } from "react";

export function Figure({ script }: { script: string }) {
  const figure = useRef<DynamoPlaygroundElement>(null);
  const [values, setValues] = useState<string[]>([]);
  return (
    <figure>
      <button onClick={() => figure.current?.act("get basket")}>Get</button>
      <output>{values.join(" and ")}</output>
      <dynamo-playground ref={figure} script={script} t="5s" focus-key="basket" ondynamo-result={({ detail }) => setValues(detail.values)} />
    </figure>
  );
}

/** What a Markdown renderer makes of a ```dynamo block. */
export function CodeBlock({ script }: { script: string }) {
  return <pre><code className="language-dynamo">{script}</code></pre>;
}
