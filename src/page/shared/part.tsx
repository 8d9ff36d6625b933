import { Component, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { reloadPage, type Thing, tryAgain, useMissing } from '../state/missing.ts';
import { useText } from '../state/text.ts';
import { Button } from './button.tsx';

/** Where it is said what has no place of its own. */
export const TROUBLES = 'troubles';

interface Props {
  /** False for what is only open at times, or is inside of a drawing. */
  readonly hasPlace?: boolean;
  readonly children?: ReactNode;
}

/** A part of the page that takes no other with it when it cannot be drawn. */
export class Part extends Component<Props, { readonly isBroken: boolean }> {
  override state = { isBroken: false };

  static getDerivedStateFromError(): { readonly isBroken: boolean } {
    return { isBroken: true };
  }

  override render(): ReactNode {
    const { hasPlace = true, children } = this.props;
    if (!this.state.isBroken) return children;
    const said = <Broken onAgain={() => this.setState({ isBroken: false })} />;
    if (hasPlace) return said;
    const place = document.getElementById(TROUBLES);
    return place && createPortal(said, place);
  }
}

function Broken({ onAgain }: { readonly onAgain: () => void }) {
  const text = useText().missing;
  return (
    <p className="trouble" role="alert">
      {text.broken} <Button onClick={onAgain}>{text.redraw}</Button>
    </p>
  );
}

/** Says what did not come, and how to get it. */
export function Missing({ thing, children }: { readonly thing: Thing; readonly children?: ReactNode }) {
  const text = useText().missing;
  const needsReload = useMissing((state) => state.needsReload);
  return (
    <p className="trouble" role="status" data-coming="">
      {text.things[thing]} {text.again} <Button onClick={tryAgain}>{text.tryNow}</Button>
      {needsReload && text.kept}
      {needsReload && <Button onClick={reloadPage}>{text.reload}</Button>}
      {children}
    </p>
  );
}

/**
 * Stands where something is still being loaded, and takes no room. Whoever has to know whether the page is whole looks
 * for `[data-coming]`.
 */
export function Coming() {
  return <span hidden data-coming="" />;
}

/** The same inside of a drawing. */
export function ComingDrawn() {
  return <g data-coming="" />;
}
