import './retry-offer.css';
import { useCallback } from 'react';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { Button } from '#page/controls/button.tsx';
import { useJob } from '#page/hooks/use-job.ts';
import { findSettingsRefusal } from '#page/store/code-refusals.ts';
import { useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import { schedulePause } from '#page/store/scene/scene-actions.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  findLostReply,
  findRetriedIndex,
  type LostReply,
  type Remedy,
  type RetryRun,
  tryRemedy,
} from './model/lost-reply.ts';
import { getFaultsTexts } from './texts/index.ts';

/** After a lost reply, offers the next of two what-ifs, and says how often the command has run in the current one. */
export default function RetryOffer() {
  // Each step finds the same reply anew, which must not restart the trial.
  const lost = useAppStateShallow((state) => findLostReply(currentTimeline(state), state.cursor.step));
  return lost !== null && <LostReplyCard lost={lost} />;
}

function LostReplyCard({ lost }: { readonly lost: LostReply }) {
  const { lostReply: labels } = useFeatureTexts(getFaultsTexts);
  const client = useHostNamer()(lost.client);
  const scenario = useAppState((state) => state.scenario);
  const timeline = useAppState(currentTimeline);

  const retriedIndex = useAppState((state) => findRetriedIndex(currentTimeline(state), state.cursor.step, lost));
  const remedy = chooseRemedy(timeline, lost, retriedIndex);
  const trial = useCallback(
    () => tryRemedy(scenario, timeline, lost, remedy ?? 'retry'),
    [scenario, timeline, lost, remedy],
  );
  const run = useJob(remedy === null ? null : trial, { isUrgent: true });
  const isOffered =
    remedy !== null && run !== null && findSettingsRefusal(appStore.getState(), run.variant.scenario) === null;
  if (retriedIndex === null && !isOffered) return null;

  const command = formatCommandLabel({ kind: 'client', operation: lost.operation });
  return (
    <div className="live-buttons retry-offer">
      {retriedIndex !== null && (
        <p role="status">
          {retriedIndex === lost.index
            ? labels.ranOnce(client, command, lost.index)
            : labels.ranTwice(client, command, lost.index, retriedIndex)}
        </p>
      )}
      {isOffered && (
        <Button variant="tinted" onClick={() => playRetry(run, labels.names[remedy])}>
          {remedy === 'retry' ? labels.offerRetry(client) : labels.offerScan}
        </Button>
      )}
    </div>
  );
}

function chooseRemedy({ spec: { raft } }: Timeline, lost: LostReply, retriedIndex: number | null): Remedy | null {
  if (raft.sessions !== 'off') return null;
  if (raft.clientRetries === 0) return 'retry';
  return retriedIndex !== null && retriedIndex !== lost.index ? 'scanLog' : null;
}

/** Skips the client's wait, which would take most of a minute in slow motion. */
function playRetry({ variant, retryStep, replyStep }: RetryRun, name: string): void {
  const { openVariantBranch, openAt, play } = appStore.getState();
  openVariantBranch(variant, name);
  openAt(retryStep, 0);
  play();
  schedulePause({ step: replyStep, atUs: variant.timeline.index.atUs(replyStep) });
}
