import { expect, it } from "vitest";
import { withoutPunctuation } from "./link-end.ts";

const PAGE = "https://class.example.org/";
const TOKEN = "0123456789abcdef0123456789abcdef";

it.each([
  PAGE,
  "http://127.0.0.1:10101",
  "ws://[::1]",
  `ws://[::1]:10100/?token=${TOKEN}`,
  `${PAGE}?recording=/logs/m1%20(copy)`,
  `${PAGE}?exporter=pfsd-1`,
  `${PAGE}?lecture=election/votes,run/1&embed`,
  `${PAGE}#recording=q1Yq-_`,
  `${PAGE}#run=!3,('pace':'slow'),!*,0,!!0,'a%20(%20token=1'***`,
  'ws://host/?filter={"groups":[1]}',
])("takes %s out of a sentence", (link) => {
  for (const after of ["", ".", ",", ";", ":", ")", "]", "}", ">", "%3E", ").", ".)", "..."]) {
    expect(withoutPunctuation(link + after)).toBe(link);
  }
});

it.each([
  "ws://pfsd-1.example.org.",
  "ws://host/?token=my-long-password-2024.",
  "ws://host/?cluster=2&password=s3cret)",
  `${PAGE}?exporter=ws%3A%2F%2Fhost%2F%3Ftoken%3Ds3cret.`,
  "ws://host/a%2E",
  `${PAGE}?recording=1%29`,
])("leaves the end of %s alone", (link) => {
  expect(withoutPunctuation(link)).toBe(link);
});
