import { Component, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { type LoadableResource, reloadPage, retryFailedLoads, useLoadFailures } from '../state/resource-loading.ts';
import { useText } from '../state/text.ts';
import { Button } from './button.tsx';

/** Where it is said what has no place of its own. */
export const NOTICE_AREA_ID = 'troubles';

interface Props {
  /** False for what is only open at times, or is inside of a drawing. */
  readonly isInline?: boolean;
  readonly children?: ReactNode;
}

/** A part of the page that takes no other with it when it cannot be drawn. */
export class ErrorBoundary extends Component<Props, { readonly isBroken: boolean }> {
  override state = { isBroken: false };

  static getDerivedStateFromError(): { readonly isBroken: boolean } {
    return { isBroken: true };
  }

  override render(): ReactNode {
    const { isInline = true, children } = this.props;
    if (!this.state.isBroken) return children;
    const fallback = <RenderError onRetry={() => this.setState({ isBroken: false })} />;
    if (isInline) return fallback;
    const noticeArea = document.getElementById(NOTICE_AREA_ID);
    return noticeArea && createPortal(fallback, noticeArea);
  }
}

function RenderError({ onRetry }: { readonly onRetry: () => void }) {
  const text = useText().missing;
  return (
    <p className="trouble" role="alert">
      {text.broken} <Button onClick={onRetry}>{text.redraw}</Button>
    </p>
  );
}

/** Says what did not come, and how to get it. */
export function LoadErrorNotice({
  resource,
  children,
}: {
  readonly resource: LoadableResource;
  readonly children?: ReactNode;
}) {
  const text = useText().missing;
  const needsReload = useLoadFailures((state) => state.needsReload);
  return (
    <p className="trouble" role="status" data-coming="">
      {text.things[resource]} {text.again} <Button onClick={retryFailedLoads}>{text.tryNow}</Button>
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
export function LoadingPlaceholder() {
  return <span hidden data-coming="" />;
}

/** The same inside of a drawing. */
export function SvgLoadingPlaceholder() {
  return <g data-coming="" />;
}
