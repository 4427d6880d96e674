/** Opens the panel of rules from a link's `?rules`, and keeps that parameter up to date. */
import { useEffect, useState } from "react";
import { readAddress, updateAddress } from "#workbench/app/browser/index.ts";
import { usePage } from "#workbench/app/ui/page/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { simulationOf } from "../../simulation-view.ts";
import { runAddress } from "../../simulation/index.ts";
import { stopOf } from "../captions/caption-state.ts";
import { closeSide, openSide, playground } from "../playground-state.ts";
import { goToDecision, useRules } from "./rules-state.ts";

export function useRulesLink(): void {
  const page = usePage();
  const [link] = useState(() => readAddress().rules);

  useEffect(() => {
    const follow = (): void => {
      const state = page.store.getState();
      const simulation = simulationOf(state);
      const isOpening = state.lesson !== undefined && state.openedStep !== state.lesson;
      if (simulation === undefined || isOpening) return;

      stop();
      if (link === undefined) return;
      if (stopOf(state)?.state === "asking") return updateAddress({ rules: undefined });

      openSide("rules");
      const { at, place } = link;

      // Wait until the player has finished publishing this state.
      if (at !== undefined && at <= simulation.script.until) {
        queueMicrotask(() => goToDecision(page, { at, place }));
      }
    };

    const stop = page.store.subscribe(follow);
    follow();

    return () => {
      stop();
      if (playground.getState().side === "rules") closeSide();
    };
  }, [page, link]);
}

/** Keeps the decision in view in the page's address, until the returned function is called. */
export function showRulesInAddress(): () => void {
  const clock = {
    now: () => instant(performance.now()),
    timer(ms: number, onDue: () => void) {
      const id = setTimeout(onDue, ms);
      return () => clearTimeout(id);
    },
  };

  const address = runAddress(clock, (rules) => updateAddress({ rules }));
  const stop = useRules.subscribe(({ near }) => {
    if (near === undefined) return address.update("");
    const { at, shown } = near;
    address.update(shown?.at === at ? `${at}-${shown.place}` : `${at}`);
  });

  return () => {
    stop();
    address.close();
    updateAddress({ rules: undefined });
  };
}
