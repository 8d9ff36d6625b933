import type { Fact, FactType, TraceEvent } from '../../engine/cluster/types.ts';
import type { RaftGuaranteeCaveats } from '../../run/why-not/deviations.ts';
import { fillAny } from '../text.ts';
import type { Texts } from '../texts.ts';
import type { EventText, NameOf } from '../types.ts';
import { clientEvents } from './client-events.ts';
import { rulingOf } from './decisions.ts';
import { deedText, isOverruled } from './departures.ts';
import { editEvents } from './edits.ts';
import { lessonSpeech } from './lesson-speech.ts';
import { raftEvents } from './raft-events.ts';
import { type PlainFact, type Scene, type SomeTellers, type Teller, tell } from './scene.ts';
import { simulationEvents } from './simulation-events.ts';
import { written } from './written.ts';

type Told = Exclude<FactType, 'Did'>;

/** Every type of fact is told. A new one is a type error here, unless its texts need no other values than its own. */
const tellers: { readonly [T in Exclude<Told, PlainFact>]: Teller<T> } & SomeTellers = {
  ...simulationEvents,
  ...raftEvents,
  ...clientEvents,
  ...editEvents,
};

/** These sentences take for true what a server believes of the others. In a run that is not Raft, the title says enough. */
const TRUSTING: ReadonlySet<string> = new Set<keyof Texts['eventSentences']>([
  ...(['wins', 'committed', 'commitLearnt', 'logsMatch', 'MatchAdvanced', 'MatchKept', 'TargetCaughtUp'] as const),
  ...(['NextIndexLowered', 'roundConfirmed', 'ReadIndexGiven', 'readIndex', 'lease', 'StaleRequestRefused'] as const),
]);

/** An event in words: what happened, and where a rule decided, why. `doubts`: the run is not Raft. */
export function describe(
  event: Pick<TraceEvent, 'server' | 'fact'>,
  name: NameOf,
  texts: Texts,
  doubts: RaftGuaranteeCaveats | null,
): EventText {
  const { server, fact } = event;
  const scene: Scene = { self: server, who: server === null ? '' : name(server), name, texts };
  const [title, sentence] = fact.type === 'Did' ? lessonSpeech().deedText(fact, scene) : toldText(fact, scene, doubts);
  return { title, sentence, ruling: rulingOf(fact, scene, doubts) };
}

function toldText(
  fact: Exclude<Fact, { type: 'Did' }>,
  scene: Scene,
  doubts: RaftGuaranteeCaveats | null,
): readonly [string, string] {
  const { eventTitles, eventSentences, fullStop, betweenSentences } = scene.texts;
  const teller: Teller<FactType> | undefined = tellers[fact.type];
  const told = teller?.(fact, scene) ?? tell(fact.type as 'Paused', written(fact, scene.name));
  const values = { ...told.values, who: scene.who };
  const title = fillAny(eventTitles[told.title], values);
  const sentences: Readonly<Record<string, string>> = eventSentences;
  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision !== undefined && isOverruled(decision)) {
    return [title, title + fullStop + betweenSentences + fillAny(deedText(fact, decision, scene.texts), values)];
  }
  const sentence = doubts !== null && TRUSTING.has(told.sentence) ? undefined : sentences[told.sentence];
  return [title, sentence === undefined ? `${title}${fullStop}` : fillAny(sentence, values)];
}
