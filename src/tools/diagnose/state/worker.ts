import { serve } from '../../../page/shared/work.ts';
import { readAndTell } from './incident.ts';

serve(readAndTell);
