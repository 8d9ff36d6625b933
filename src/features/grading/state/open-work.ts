import { openReceivedProgram } from '#features/build-raft/state/session.ts';
import { appStore } from '#page/store/store.ts';
import { GRADING_PART, openRoute } from '#page/store/view/route.ts';
import type { GradeRow } from '../describe/rows.ts';
import { toHash } from '../model/attempts.ts';
import { getGradingTexts } from '../texts/index.ts';

/** Opens a row's program at its first failure, or the link of its task. */
export async function openWork({ work, solved, score, maxScore }: GradeRow, name: string): Promise<void> {
  if (work === null || score === null || maxScore === null) return;

  const { attempt, handedIn } = work;
  if (attempt.kind === 'task') {
    if (handedIn.kind === 'link') location.hash = toHash(handedIn.text);
    return;
  }

  await openReceivedProgram({ code: attempt.code, dueStep: maxScore }, solved ? score : score + 1);

  const { language, route, setNotice } = appStore.getState();
  if (route !== null) return;

  const { grading } = getGradingTexts(language);
  setNotice({
    kind: 'info',
    text: grading.showing(name),
    holds: () => appStore.getState().route === null && appStore.getState().scenario.code === attempt.code,
    action: { label: grading.back, run: () => openRoute('teach', GRADING_PART) },
  });
}
