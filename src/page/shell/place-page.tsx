import '../windows/dialogs.css';
import './places.css';
import { useEffect, useRef } from 'react';
import { ToolParts } from '../shared/tool-parts.tsx';
import { useApp } from '../state/hooks.ts';
import { hashOfPlace, type OpenedPlace, usePlace } from '../state/place.ts';
import { useText } from '../state/text.ts';

/** The place that is open, filled by the tools. It stands under the bar, instead of picture and timeline. */
export default function PlacePage() {
  const opened = usePlace();
  return opened !== null && <Page key={hashOfPlace(opened)} {...opened} />;
}

function Page({ place, part }: OpenedPlace) {
  const { places } = useText().topbar;
  const notice = useApp((state) => state.notice);
  const page = useRef<HTMLElement>(null);
  // Keys and screen readers go on in the page that has opened, unless a part of it has taken the focus.
  useEffect(() => {
    if (page.current?.contains(document.activeElement) === false) page.current.focus();
  }, []);
  return (
    <main ref={page} className={`place place-${place}`} aria-label={places[place]} tabIndex={-1}>
      <ToolParts at={place} part={part} />
      <p className="place-notice" role={notice?.kind === 'problem' ? 'alert' : 'status'}>
        {notice?.text}
      </p>
    </main>
  );
}
