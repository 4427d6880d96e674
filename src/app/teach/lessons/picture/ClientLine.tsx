/** The newest request of a client and its answer, below logs that take the picture's place. */
import type { ClientRequest } from "../../../../core/teach/lessons/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { lessonText } from "../../lessons.text.ts";

export function ClientLine(props: { state: SimulationState; request: ClientRequest | undefined }) {
  const { state, request } = props;
  const server = state.nodes.find(({ id }) => id === request?.node);
  return (
    <p className="log-client">
      {request !== undefined && server !== undefined && (
        <>
          {lessonText.clientAt(server.name)} {request.text} ·{" "}
          <b>{request.answer?.text ?? lessonText.noAnswer}</b>
        </>
      )}
    </p>
  );
}
