import { formatAddress } from '#engine/cluster/names.ts';
import { describeMark } from '#picture/legend/describe-mark.ts';
import { messages } from '#picture/legend/texts/en/index.ts';
import { placeCard } from '#picture/marks/card-placement.ts';
import { findMarkAt, isStillDrawn, type PointedMark } from '#picture/marks/drawn-marks.ts';
import { watchPointedMark } from '#picture/marks/pointed-mark.ts';
import { en } from '#texts/en/index.ts';

let shown: { readonly tip: HTMLElement; readonly mark: PointedMark } | null = null;

function hideTip(): void {
  shown?.tip.remove();
  shown = null;
}

/** Closes the tip if a figure has been redrawn without its mark. */
export function hideOutdatedTip(): void {
  if (shown !== null && !isStillDrawn(shown.mark)) hideTip();
}

function showTip(mark: PointedMark | null): void {
  if (mark?.element === shown?.mark.element) return;
  hideTip();
  if (mark === null) return;

  const { title, sentence } = describeMark(mark.meaning, { ...en, ...messages }, formatAddress);
  const tip = Object.assign(document.createElement('div'), { className: 'card card-heading', role: 'tooltip' });
  tip.append(
    Object.assign(document.createElement('strong'), { textContent: title }),
    Object.assign(document.createElement('span'), { textContent: sentence }),
  );
  document.body.append(tip);
  placeCard(tip, mark.box, mark);
  shown = { tip, mark };
}

/** Shows the tip of a figure's mark that is pointed at or tapped. */
export function installTips(): void {
  watchPointedMark(showTip);
  document.addEventListener('click', (event) => showTip(findMarkAt(event)));
  for (const type of ['keydown', 'scroll']) document.addEventListener(type, hideTip);
}
