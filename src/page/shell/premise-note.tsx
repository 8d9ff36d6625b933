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
  const { text, name } = useTextContext();
  const { main } = useLayout();

  const view = new ClusterView(spec, world);
  const sentences = [describePremises(findPremises(view, hidden), { text, name })];
  // In a tab, the table may be too narrow for its column of roles.
  const leaders = main.active === 'logs' && main.panes.length > 1 ? listShownLeaders(view, hidden) : [];
  if (leaders.length > 0)
    sentences.unshift(text.premises.leaders(formatHostList(leaders, { name, texts: text }), leaders.length));

  const note = sentences.join(text.betweenSentences).trim();
  return note !== '' && <div className="premise-note">{note}</div>;
}
