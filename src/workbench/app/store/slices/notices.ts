/** What the page tells the viewer, in the reading line above the timeline or by screen reader. */
import type { Slice } from "./slice.ts";

type Picture = "sequence" | "timeline";

/** A notice with a button. It stays until the viewer uses or dismisses it. */
interface Offer {
  readonly text: string;
  readonly label: string;
  readonly accept: () => void;
}

export interface NoticesState {
  readonly offer: Offer | undefined;
  /** A sentence about something that failed, until the viewer dismisses it. */
  readonly errorMessage: string | undefined;
  /** A confirmation such as “Link copied”, which disappears by itself. */
  readonly notice: string | undefined;
  /** Advice that stays for as long as it holds. It has no button, for which the picture would shrink. */
  readonly advice: string | undefined;
  /** A sentence about what the pointer is on. */
  readonly hint: { readonly picture: Picture; readonly text: string } | undefined;
  /** The text of the live region for screen readers. */
  readonly announcement: string;
}

export interface NoticesActions {
  showError: (message: string) => void;
  dismissError: () => void;
  setOffer: (offer: Offer | undefined) => void;
  setAdvice: (advice: string | undefined) => void;
  showNotice: (notice: string) => void;
  dismissNotice: () => void;
  /** Sets the hint. `undefined` clears it, unless another picture has set it since. */
  setHint: (picture: Picture, text: string | undefined) => void;
  announce: (sentence: string) => void;
}

const NOTICE_MS = 4_000;

export const NOTICES_RESET = {
  errorMessage: undefined,
  offer: undefined,
  advice: undefined,
  announcement: "",
};

export const createNoticesSlice: Slice<NoticesState & NoticesActions> = (set, get) => {
  let noticeTimer: ReturnType<typeof setTimeout> | undefined;
  return {
    ...NOTICES_RESET,
    notice: undefined,
    hint: undefined,
    showError: (errorMessage) => set({ errorMessage }),
    dismissError: () => set({ errorMessage: undefined }),
    setOffer: (offer) => set({ offer }),
    setAdvice: (advice) => set({ advice }),
    showNotice(notice) {
      clearTimeout(noticeTimer);
      noticeTimer = setTimeout(() => set({ notice: undefined }), NOTICE_MS);
      set({ notice });
    },
    dismissNotice: () => set({ notice: undefined }),
    setHint(picture, text) {
      const { hint } = get();
      if (text === hint?.text) return;
      if (text !== undefined) {
        set({ hint: { picture, text } });
      } else if (hint?.picture === picture) {
        set({ hint: undefined });
      }
    },
    announce: (announcement) => set({ announcement }),
  };
};
