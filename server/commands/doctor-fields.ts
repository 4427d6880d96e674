/** The doctor's remarks on an exporter's fields: first the mistakes, then what it could add. */
import { decode } from "#viewer/core/protocol/index.ts";
import type { ExporterProbe } from "../exporter/exporter-probe.ts";
import { absentFields } from "../field-check/absent-fields.ts";
import { FieldCheck } from "../field-check/field-check.ts";
import { MissingStates } from "../field-check/missing-states.ts";
import { UnreadDetails } from "../field-check/unread-details.ts";
import type { DoctorStep } from "./doctor-step.ts";

export function checkFields({ frames }: ExporterProbe): readonly DoctorStep[] {
  const texts = frames.filter((frame) => typeof frame === "string");
  const fields = new FieldCheck();
  const mistakes = texts.flatMap((text) => fields.add(text));
  const messages = texts.flatMap(decode).flatMap((each) => (each.ok ? each.value : []));
  const states = new MissingStates();
  const details = new UnreadDetails();
  const doubts = texts.flatMap((text) => [...states.add(text), ...details.add(text)]);
  const absent = fields.isExporter ? [...doubts, ...absentFields(messages)] : [];

  return [...mistakes, ...absent].map((remark) => ({
    step: "fields",
    verdict: "noted",
    ...remark,
  }));
}
