import type { Address } from '#engine/simulation/types.ts';
import { fillTemplate } from '#texts/template.ts';
import type { ProtocolMoment } from '../cluster/cluster.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import type { AnnotationLayout } from '../marks/annotations.ts';
import type { FigureMark } from '../marks/mark.ts';
import { addLostRequests, addReason, addSubjectArrows } from './accents.ts';
import { listLosses, listProcessEvents, listRecentEvents } from './recent-events.ts';

/** Shows why a process has lost or won: a higher one has replied, none has, or there is none. */
export function addBullyMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  const { name, texts, hidden } = context;
  const { reasons } = texts.protocolTexts;
  if (moment.layer === undefined || hidden.outcomes) return [];

  const addArrows = (): FigureMark[] => addSubjectArrows(annotations, moment, context);
  const events = listRecentEvents(moment);
  const turns = listProcessEvents(events, 'holdsElection', 'isOutbid', 'leads');
  const latest = turns.at(-1);
  if (latest === undefined || latest.deed === 'holdsElection') return addArrows();

  const { process } = latest;
  if (latest.deed === 'isOutbid') {
    const arrows = addArrows();
    const ranks = { higher: name(latest.values['by'] as Address), lower: name(process) };
    addReason(annotations, [process], fillTemplate(reasons.outranked, ranks), context);
    return arrows;
  }

  const higher = context.layout.servers.filter((other) => other > process);
  if (higher.length === 0) {
    const arrows = addArrows();
    const ranks = { higher: name(process), lower: name(process - 1) };
    if (process > 1) addReason(annotations, [process], fillTemplate(reasons.highest, ranks), context);
    return arrows;
  }

  const startStep = turns.findLast((turn) => turn.deed === 'holdsElection' && turn.process === process)?.step ?? 0;
  const losses = listLosses(events, 'ELECTION', process).filter(({ step }) => step >= startStep);
  const lost = addLostRequests(annotations, losses, moment, context);
  const silent = higher.map((other) => name(other)).join(texts.betweenNames);
  addReason(annotations, [process, ...higher], fillTemplate(reasons.noReply, { silent }), context);
  return moment.layer.isAnswer ? lost : [...lost, ...addArrows()];
}
