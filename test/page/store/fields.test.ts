import { expect, expectTypeOf, it } from 'vitest';
import { FIELDS, type FieldTable } from '#page/store/fields.ts';
import { EMPTY_PLACE } from '#page/store/place.ts';
import { appStore, capturePlace, changePlace } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { app, openSceneAt, seekStep } from '../page.tsx';

type Table = typeof FIELDS;
type Covers<Rows, State> = Rows extends FieldTable<State> ? true : false;

// The type checker runs these assertions.
it('does not compile with a field that has no row, or a wrong one', () => {
  expectTypeOf<Covers<Table, AppState>>().toEqualTypeOf<true>();

  expectTypeOf<Covers<Table, AppState & { added: string }>>().toEqualTypeOf<false>();
  expectTypeOf<Covers<Table, AppState & { addedByFeature?: string }>>().toEqualTypeOf<false>();
  expectTypeOf<Covers<Omit<Table, 'titleDraft'>, AppState>>().toEqualTypeOf<false>();

  type WithDraftRow<Row> = Omit<Table, 'titleDraft'> & { titleDraft: Row };
  expectTypeOf<Covers<WithDraftRow<{ scope: 'view'; seenBy: 'owner'; initial: '' }>, AppState>>().toEqualTypeOf<true>();
  expectTypeOf<Covers<WithDraftRow<{ scope: 'tab'; seenBy: 'owner'; initial: '' }>, AppState>>().toEqualTypeOf<false>();
  expectTypeOf<Covers<WithDraftRow<{ scope: 'view'; seenBy: 'owner'; initial: 1 }>, AppState>>().toEqualTypeOf<false>();
  expectTypeOf<Covers<WithDraftRow<{ scope: 'view'; initial: '' }>, AppState>>().toEqualTypeOf<false>();
});

it('has a row for each value in the store', () => {
  const values = Object.entries(app()).filter(([, value]) => typeof value !== 'function');
  expect(values.map(([name]) => name).sort()).toEqual(Object.keys(FIELDS).sort());
});

it('applies a place in one update, which leaves nothing of the place before', async () => {
  await openSceneAt('first-election');
  seekStep(5);
  const place = capturePlace();
  await openSceneAt('split-vote');
  appStore.setState({ titleDraft: 'Why?', columns: { votedFor: true }, timestamps: 'lamport' });

  const updates: AppState[] = [];
  const unsubscribe = appStore.subscribe((state) => updates.push(state));
  changePlace({ place, cause: 'navigation', history: 'skip' });
  unsubscribe();

  expect(updates).toHaveLength(1);
  expect(capturePlace()).toEqual(place);
  expect(Object.keys(place)).toEqual(Object.keys(EMPTY_PLACE));
});
