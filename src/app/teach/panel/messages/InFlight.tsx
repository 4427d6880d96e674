/** The messages in flight as a list, so that the keyboard can choose one. */
import { messageText } from "../../simulation.text.ts";
import { useState } from "react";
import { since } from "../../../../core/base/index.ts";
import { useView } from "../../../parts/page/index.ts";
import { KindName } from "../../../parts/kinds/KindName.tsx";
import { KindSwatch } from "../../../parts/kinds/KindSwatch.tsx";
import { Button, NodeName } from "../../../parts/controls/index.ts";
import type { OpenSimulation } from "../use-simulation.ts";

const MESSAGE_LIMIT = 20;

export function InFlight({ simulation, controls }: OpenSimulation) {
  const cluster = useView((view) => view.cluster);
  const [isOpen, setOpen] = useState(false);
  const { inFlight, at } = simulation.state;
  return (
    <section className="section">
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{messageText.inFlight(inFlight.length)}</summary>
        {isOpen && (
          <ul className="in-flight">
            {inFlight.slice(0, MESSAGE_LIMIT).map((message) => (
              <li key={message.id}>
                <Button className="link" onClick={() => controls.chooseMessage(message.id)}>
                  <KindSwatch kind={message.kind} /> <KindName kind={message.kind} />{" "}
                  <NodeName cluster={cluster} uuid={message.from} /> →{" "}
                  <NodeName cluster={cluster} uuid={message.to} />
                </Button>
                <span className="hint">
                  {messageText.milliseconds(Math.max(0, Math.round(since(at, message.arrivesAt))))}
                </span>
              </li>
            ))}
          </ul>
        )}
        {isOpen && inFlight.length > MESSAGE_LIMIT && (
          <p className="hint">{messageText.firstOnly(MESSAGE_LIMIT)}</p>
        )}
      </details>
    </section>
  );
}
