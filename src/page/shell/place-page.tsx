import '../windows/controls.css';
import '../windows/dialogs.css';
import './places.css';
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import { getMessages } from '../../texts/index.ts';
import { later } from '../shared/later.ts';
import { pageAddress } from '../shared/page-address.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { appStore, useApp } from '../state/hooks.ts';
import { hashOfPlace, type OpenedPlace, usePlace } from '../state/place.ts';
import { useText } from '../state/text.ts';

/** The place that is open, filled by the tools. It stands under the bar, instead of picture and timeline. */
export default function PlacePage() {
  const opened = usePlace();
  const language = useApp((state) => state.language);
  return opened !== null && <Page key={hashOfPlace(opened) + language} {...opened} />;
}

function Page({ place, part }: OpenedPlace) {
  const { places } = useText().topbar;
  const page = useRef<HTMLElement>(null);
  // Keys and screen readers go on in the page that has opened, unless a part of it has taken the focus.
  useEffect(() => {
    if (page.current?.contains(document.activeElement) === false) page.current.focus();
  }, []);
  return (
    <main ref={page} className={`place place-${place}`} aria-label={places[place]} tabIndex={-1}>
      <ToolParts at={place} part={part} />
    </main>
  );
}

/** The headline of a place with a line under it, and what stands beside them. */
export function PlaceHead(props: {
  readonly title: string;
  readonly about?: ReactNode;
  readonly children?: ReactNode;
}) {
  return (
    <div className="place-head">
      <hgroup>
        <h1>{props.title}</h1>
        <p>{props.about}</p>
      </hgroup>
      {props.children}
    </div>
  );
}

const SmallPicture = later(() => import('./small-picture.tsx'), 'rest');

/** Keeps room for a small picture, so that a place opens without waiting for it. */
export function PlacePicture(props: ComponentProps<typeof SmallPicture>) {
  return (
    <span className="place-picture" aria-hidden="true">
      <SmallPicture {...props} />
    </span>
  );
}

/** Copies a link into this page, and says so; where the browser forbids that, the notice shows the link. */
export async function copyLink(hash: string): Promise<void> {
  const { language, setNotice } = appStore.getState();
  const { playlists: words } = getMessages(language);
  const link = pageAddress().url + hash;
  try {
    await navigator.clipboard.writeText(link);
    setNotice({ kind: 'info', text: words.copied });
  } catch {
    setNotice({ kind: 'info', text: words.notCopied(link) });
  }
}
