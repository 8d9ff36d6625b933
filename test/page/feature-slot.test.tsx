import { act, render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { registerFeatures } from '#page/store/feature.ts';

it('shows a slot’s children until a feature fills it', () => {
  registerFeatures([]);
  const { container } = render(<FeatureSlot at="answers">the choices</FeatureSlot>);
  expect(container).toHaveTextContent('the choices');

  act(() => registerFeatures([{ slots: { answers: () => <p>a poll</p> } }]));
  expect(container).toHaveTextContent(/^a poll$/);
});
