/** A progress bar for a recording that is being loaded, with a button to stop loading. */
import { displayText } from "#viewer/core/base/index.ts";
import type { LoadingState } from "../store/index.ts";
import { openFileText } from "./open-file.text.ts";
import { useAppStore } from "../ui/page/index.ts";
import { Button } from "../ui/controls/index.ts";

const TITLE_LENGTH = 80;

/** Shows that a recording is being opened, until its first messages are on the page. */
export function OpeningNotice() {
  const loading = useAppStore((state) => state.loading);
  if (loading === undefined || loading.hasFirstPart) return null;
  return <Opening className="error-message loading-bar" loading={loading} />;
}

/** Names the recording that is being opened, above its progress. */
export function Opening({ className, loading }: { className?: string; loading: LoadingState }) {
  return (
    <div className={className}>
      <p role="status">
        {openFileText.opening}{" "}
        <bdi translate="no" className="mono">
          {displayText(loading.title, TITLE_LENGTH)}
        </bdi>
      </p>
      <LoadingBar loading={loading} />
    </div>
  );
}

export function LoadingBar({ loading }: { loading: LoadingState }) {
  const { loadedBytes, totalBytes } = loading;
  // Ignore a total that is already exceeded: it was the size of the compressed file.
  const total = totalBytes !== undefined && loadedBytes <= totalBytes ? totalBytes : undefined;

  return (
    <div className="read-so-far row muted small">
      <progress aria-label={openFileText.progress} value={total && loadedBytes} max={total} />
      <span>{openFileText.loaded(loadedBytes, total)}</span>
      <Button onClick={() => loading.stop()}>{openFileText.stop}</Button>
    </div>
  );
}
