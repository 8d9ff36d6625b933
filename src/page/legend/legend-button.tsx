import { Button } from '../controls/button.tsx';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import { setLegendOpen } from '../store/view/view-actions.ts';

import './legend-button.css';

/** Opens and closes the legend below the page. */
export function LegendButton() {
  const isOpen = useAppState((state) => state.isLegendOpen);
  return (
    <Button variant="quiet" className="legend-button" aria-expanded={isOpen} onClick={() => setLegendOpen(!isOpen)}>
      {useTexts().marks.legend}
    </Button>
  );
}
