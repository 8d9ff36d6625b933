import './class.css';
import { useEffect, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { getPageBaseUrl } from '../../../page/shared/page-url.ts';
import { openPrintDialog } from '../../../page/shared/print-layout.tsx';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { closeDialog, openDialog } from '../../../page/state/open-dialog.ts';
import { openSceneByRef } from '../../../page/state/playlist.ts';
import { startPresenting } from '../../../page/state/presenting.ts';
import { isPresentationMode } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import { CheckboxField } from '../../../page/windows/fields.tsx';
import { ModalDialog, ValidationErrorList } from '../../../page/windows/modal-dialog.tsx';
import { QrCode } from '../../../page/windows/qr-code.tsx';
import { addressesOf, addressOf, endClass } from '../state/phones.ts';
import { canPlayServers, playsServers } from '../state/servers.ts';
import { beginClass, change, useShared } from '../state/shared.ts';
import { PrintedCards } from './cards.tsx';

/** Begins and ends a class, with phones or with cards. */
export default function ClassWindow() {
  const { theClass: words, menus } = useText();
  const isOn = useShared(({ salt }) => salt !== null);
  const isRoom = useAppState(isPresentationMode);
  const goTo = (mode: 'stage' | 'speaker'): void => {
    closeDialog();
    startPresenting(mode);
  };
  return (
    <ModalDialog title={words.title} wide>
      <p className="window-note">{words.about}</p>
      <Phones />
      <Cards />
      <Servers />
      {isOn && (
        <footer>
          <Button onClick={endClass}>{words.end}</Button>
          {!isRoom && <Button onClick={() => goTo('speaker')}>{menus.speaker}</Button>}
          {!isRoom && (
            <Button className="primary" onClick={() => goTo('stage')}>
              {menus.present}
            </Button>
          )}
        </footer>
      )}
    </ModalDialog>
  );
}

/** A phone joins within seconds. If none has after so long, something is in its way. */
const DOUBT_AFTER_MS = 20_000;

/** The code, and whether it works. It stands in the window, and fills the room's picture before the lecture. */
export function Invitation() {
  const { theClass: words, embed } = useText();
  const now = useShared((all) => all);
  const [hasWaited, setHasWaited] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setHasWaited(true), DOUBT_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  const { server, hasPhoneArrived } = now;
  const address = addressOf(now);
  if (server === null) return null;
  return (
    <span className="class-invitation">
      {address !== null && <QrCode url={address + server.code} label={embed.qrImage(address + server.code)} />}
      <span>
        <strong>{words.named(server.code)}</strong>
        <span>{address === null ? words.noNetwork : words.orType(address.replace(/\/$/, ''), server.code)}</span>
        <b role="status">{hasPhoneArrived ? words.here(server.phones) : words.nobody}</b>
        {!hasPhoneArrived && address !== null && (
          <small>
            {words.tryOwn} {hasWaited && words.nextWays}
          </small>
        )}
      </span>
    </span>
  );
}

function Phones() {
  const words = useText().theClass;
  const now = useShared((all) => all);
  const { key, server, trouble } = now;
  const addresses = addressesOf(now);
  return (
    <section>
      <h3>{words.phones}</h3>
      <ValidationErrorList problems={trouble === null ? [] : [words[trouble]]} />
      {server === null ? (
        <>
          <p className="window-note">{words.phonesAbout}</p>
          <Button className="button" disabled={key !== null} onClick={() => beginClass(true)}>
            {key === null ? words.open : words.opening}
          </Button>
        </>
      ) : (
        <>
          <Invitation />
          {addresses.length > 1 && (
            <label className="field">
              {words.address}
              <select value={addressOf(now) ?? ''} onChange={({ target }) => change({ chosenAddress: target.value })}>
                {addresses.map((address) => (
                  <option key={address}>{address}</option>
                ))}
              </select>
            </label>
          )}
          <CheckboxField
            label={words.door}
            checked={!now.isDoorOpen}
            onChange={(isClosed) => change({ isDoorOpen: !isClosed })}
          />
          <p className="window-note">{words.privacy}</p>
        </>
      )}
    </section>
  );
}

function Cards() {
  const words = useText().theClass;
  const isOn = useShared(({ salt }) => salt !== null);
  const { url, isPublic } = getPageBaseUrl();
  const link = `${url}#/scene/first-election?p=cards`;
  return (
    <section>
      <h3>{words.cards}</h3>
      <p className="window-note">
        {words.cardsAbout} {words.pagesAbout}
      </p>
      <div className="share-row">
        {!isOn && (
          <Button className="button" onClick={() => beginClass(false)}>
            {words.count}
          </Button>
        )}
        <Button className="button" onClick={() => openPrintDialog('cards')}>
          {words.print}
        </Button>
        <Button className="button" onClick={() => openPrintDialog('letters')}>
          {words.printPages}
        </Button>
        {isPublic && (
          <Button className="button" onClick={() => openDialog({ kind: 'code', url: link, title: words.cardsLink })}>
            {words.cardsLink}
          </Button>
        )}
      </div>
      <PrintedCards />
    </section>
  );
}

function Servers() {
  const words = useText().theClass;
  const now = useShared((all) => all);
  const isPossible = useAppState(canPlayServers);
  const plays = useAppState((state) => playsServers(state, now));
  const choose = (wanted: boolean): void => {
    beginClass(false);
    change({ playsServers: wanted });
  };
  const openScene = async (): Promise<void> => {
    await openSceneByRef(appStore, { id: 'class-is-the-cluster', variant: null });
    choose(true);
  };
  return (
    <section>
      <h3>{words.servers}</h3>
      <p className="window-note">{isPossible ? words.playsAbout : words.onlyRaft}</p>
      {isPossible && <CheckboxField label={words.plays} checked={plays} onChange={choose} />}
      <Button className="button" onClick={() => void openScene()}>
        {words.openScene}
      </Button>
    </section>
  );
}
