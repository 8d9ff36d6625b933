import { findPremises, listShownLeaders } from '#story/moment/premises.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { describePremises } from '#texts/describe/premises.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { useLayout } from '../layout/use-layout.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { useAppState, useCurrentTimeline, useWorldAtCursor } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';

/** Stands in for the ring where a question is shown without it. */
export default function PremiseNote() {
  const { spec } = useCurrentTimeline();
  const { world } = useWorldAtCursor();
  const hidden = useAppState(getHiddenValues);
  const { texts, name } = useTextContext();
  const { main } = useLayout();

  const view = new ClusterView(spec, world);
  const sentences = [describePremises(findPremises(view, hidden), { texts, name })];
  // In a tab, the table may be too narrow for its column of roles.
  const leaders = main.active === 'logs' && main.panes.length > 1 ? listShownLeaders(view, hidden) : [];
  if (leaders.length > 0)
    sentences.unshift(texts.premises.leaders(formatHostList(leaders, { name, texts }), leaders.length));

  const note = sentences.join(texts.betweenSentences).trim();
  return note !== '' && <div className="premise-note">{note}</div>;
}
