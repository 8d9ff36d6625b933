import { Component, type ReactNode, useLayoutEffect } from 'react';
import { createPortal } from 'react-dom';
import { markBusy } from '#scheduler/busy.ts';
import { Button } from '../controls/button.tsx';
import { type MissingResource, reloadPage, retryFailedLoads, useLoadFailures } from '../store/resource-loading.ts';
import { useTexts } from '../store/texts.ts';

/** Id of the element that shows messages which cannot be displayed inline. */
export const NOTICE_AREA_ID = 'notice-area';

interface Props {
  /** Whether to show an error in place. False for transient components and for those inside an SVG. */
  readonly isInline?: boolean;
  readonly children?: ReactNode;
}

/** Catches render errors in its children and offers a retry, so that the rest of the page keeps working. */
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
  const text = useTexts().missing;
  return (
    <p className="notice-box" role="alert">
      {text.broken} <Button onClick={onRetry}>{text.redraw}</Button>
    </p>
  );
}

/** Reports a resource that is slow or has failed to load, with buttons to retry or reload. */
export function LoadErrorNotice({
  resource,
  hasFailed,
  children,
}: MissingResource & { readonly children?: ReactNode }) {
  const text = useTexts().missing;
  const needsReload = useLoadFailures((state) => state.needsReload);
  return (
    <p className="notice-box" role="status" data-coming="">
      {hasFailed ? `${text.things[resource]} ${text.again} ` : `${text.slow} `}
      {hasFailed && <Button onClick={retryFailedLoads}>{text.tryNow}</Button>}
      {hasFailed && needsReload && text.kept}
      {needsReload && <Button onClick={reloadPage}>{text.reload}</Button>}
      {children}
    </p>
  );
}

/** Stands for content that is still loading. The static first frame stays until the picture has none left. */
export function LoadingPlaceholder() {
  useLayoutEffect(() => markBusy(), []);
  return <span hidden data-coming="" />;
}
