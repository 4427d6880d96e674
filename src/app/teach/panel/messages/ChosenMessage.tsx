/** The chosen message in flight: its fields, and buttons to drop or delay it. */
import { messageText } from "../../simulation.text.ts";
import { useId, useState } from "react";
import { type Instant, displayText, since } from "../../../../core/base/index.ts";
import { inMilliseconds } from "../../../../core/teach/simulation/index.ts";
import type { SimulatedMessage } from "../../simulation-view.ts";
import { formatInstant, useView } from "../../../parts/page/index.ts";
import { KindName } from "../../../parts/kinds/KindName.tsx";
import { KindSwatch } from "../../../parts/kinds/KindSwatch.tsx";
import { Button, Fact, IconButton, NodeName, Select } from "../../../parts/controls/index.ts";
import { useScrollIntoView } from "../use-scroll-into-view.ts";
import type { OpenSimulation } from "../use-simulation.ts";

const VALUE_LENGTH = 160;

export function ChosenMessage({ simulation, controls }: OpenSimulation) {
  const { chosenMessage, state } = simulation;
  const section = useScrollIntoView<HTMLElement>(chosenMessage);
  if (chosenMessage === undefined) return null;
  const message = state.inFlight.find(({ id }) => id === chosenMessage);
  return (
    <section ref={section} className="section chosen" aria-label={messageText.label}>
      <div className="section-head row">
        <h2>{messageText.title(chosenMessage)}</h2>
        <IconButton
          icon="close"
          label={messageText.close}
          onClick={() => controls.chooseMessage(undefined)}
        />
      </div>
      {message === undefined ? (
        <p className="hint">{messageText.gone}</p>
      ) : (
        <>
          <Contents message={message} now={state.at} />
          <MessageActions message={message} simulation={simulation} controls={controls} />
        </>
      )}
    </section>
  );
}

function Contents({ message, now }: { message: SimulatedMessage; now: Instant }) {
  const cluster = useView((view) => view.cluster);
  const left = Math.max(0, since(now, message.arrivesAt));
  return (
    <dl className="facts">
      <Fact title={messageText.kind}>
        <KindSwatch kind={message.kind} /> <KindName kind={message.kind} />
      </Fact>
      <Fact title={messageText.from}>
        <NodeName cluster={cluster} uuid={message.from} />
      </Fact>
      <Fact title={messageText.to}>
        <NodeName cluster={cluster} uuid={message.to} />
      </Fact>
      <Fact title={messageText.term}>{message.term}</Fact>
      {message.fields.map(({ name, value }) => (
        <Fact key={name} title={displayText(name, VALUE_LENGTH)}>
          <bdi className="mono wrap">{displayText(value, VALUE_LENGTH)}</bdi>
        </Fact>
      ))}
      <Fact title={messageText.sent}>{formatInstant(message.sentAt)}</Fact>
      <Fact title={messageText.arrives}>{messageText.arrival(message.arrivesAt, left)}</Fact>
    </dl>
  );
}

function MessageActions(props: OpenSimulation & { message: SimulatedMessage }) {
  const { message, simulation, controls } = props;
  const { heartbeat, election, latency } = simulation.state.setup.pace;
  const delays = [...new Set([latency, heartbeat, election])];
  const [by, setBy] = useState(heartbeat);
  const id = useId();
  return (
    <div className="buttons">
      <Button onClick={() => controls.act({ type: "drop-message", id: message.id })}>
        {messageText.drop}
      </Button>
      <Button onClick={() => controls.act({ type: "delay-message", id: message.id, by })}>
        {messageText.delay}
      </Button>
      <label htmlFor={id} className="hidden">
        {messageText.delayLabel}
      </label>
      <Select
        id={id}
        value={by}
        onChoice={(delay) => setBy(Number(delay))}
        options={delays.map((delay) => [delay, messageText.milliseconds(inMilliseconds(delay))])}
      />
    </div>
  );
}
