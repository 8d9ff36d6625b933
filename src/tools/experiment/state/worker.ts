import { serve } from '../../../page/shared/work.ts';
import { playInSlices } from './play-in-slices.ts';

serve(playInSlices);
