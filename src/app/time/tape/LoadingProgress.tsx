/** How much of a recording is loaded, once its beginning is shown. */
import { LoadingBar } from "../../files/drop/index.ts";
import { useView } from "../../parts/page/index.ts";

export function LoadingProgress() {
  const loading = useView((view) => view.loading);
  return loading?.hasFirstPart === true ? <LoadingBar loading={loading} /> : null;
}
