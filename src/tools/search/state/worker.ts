import { serve } from '../../../page/shared/work.ts';
import { searchInSlices } from './search-in-slices.ts';

serve(searchInSlices);
