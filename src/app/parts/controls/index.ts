export { Button, ChoiceButton, IconButton, LabelledButton } from "./Button.tsx";
export { Canvas } from "./Canvas.tsx";
export { Fact, Observed, Tile } from "./Fact.tsx";
export { Icon, Logo } from "./Icon.tsx";
export { MarkedText } from "./MarkedText.tsx";
export { NodeName, nodeLabel } from "./NodeName.tsx";
export { SearchField, Select } from "./Fields.tsx";
export { shortLabel, withShortNames } from "./short-names.ts";
export { DataSourceMark, StatusGlyph } from "./StatusGlyph.tsx";
