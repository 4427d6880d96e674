/** Asks for the link with the token, when the page's server refuses the page. */
import { useId, useState } from "react";
import { useStore } from "zustand";
import { withoutPunctuation } from "#viewer/core/base/index.ts";
import { readAddress } from "../browser/index.ts";
import { serverKind } from "../sources/index.ts";
import { isUrl } from "#viewer/app/socket/index.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { AddressField, Button } from "../ui/controls/index.ts";
import { useActions } from "../ui/page/index.ts";
import { accessText as text } from "./access.text.ts";
import { enterToken, linkRequest, putOffRequest } from "./watch-access.ts";
import "./link-request.css";

export function LinkRequest() {
  const actions = useActions();
  const { asks } = useStore(linkRequest);
  if (asks === undefined) return null;

  const server = serverKind() === "daemon" ? "daemon" : "command";
  return (
    <Dialog
      title={text[asks].title}
      className="link-request"
      onClose={() => putOffRequest(actions)}
    >
      <p>{text[asks].why}</p>
      <p>{text.where[server]}</p>
      <LinkForm />
    </Dialog>
  );
}

/** The token in a pasted link, which may lack its `http://`, or the token alone. */
function tokenIn(pasted: string): string | undefined {
  if (/^[\w-]+$/.test(pasted)) return pasted;
  const link = `http://host/${pasted.replace(/^[^?]*/, "")}`;
  return isUrl(link) ? readAddress(link).token : undefined;
}

function LinkForm() {
  const [link, setLink] = useState("");
  const [problem, setProblem] = useState<keyof typeof text.problems>();
  const field = useId();
  const hint = useId();

  const submit = async (): Promise<void> => {
    const token = tokenIn(withoutPunctuation(link.trim()));
    const admission = token === undefined ? "no-token" : await enterToken(token);
    setProblem(admission === "admitted" ? undefined : admission);
  };

  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <label htmlFor={field}>{text.field}</label>
      <div className="link-request-row">
        <AddressField
          id={field}
          className="field mono"
          aria-invalid={problem !== undefined}
          aria-describedby={hint}
          value={link}
          onChange={(event) => {
            setLink(event.target.value);
            setProblem(undefined);
          }}
        />
        <Button type="submit" className="button primary">
          {text.submit}
        </Button>
      </div>
      <p id={hint} className="problem" role="status">
        {problem && text.problems[problem]}
      </p>
    </form>
  );
}
