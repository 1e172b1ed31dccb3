/**
 * The run that the web UI opens at start-up. `faultline run --html` embeds it in the page, and `faultline view FILE`
 * serves it next to the page. A run in the URL takes precedence, because it includes the user's later changes.
 */

export interface InitialRun {
  /** The file name, or an empty string for the run of an HTML report. */
  readonly name: string;
  readonly text: string;
}

/** The ID of the element in which `scenarios/cli/output/singlePage.ts` embeds the run. */
const ELEMENT = 'given';
/**
 * The path at which `scenarios/cli/view/pageServer.ts` serves the file. The query parameter `PARAMETER` holds its name.
 */
const OPENED = './opened';
const PARAMETER = 'open';
const NAME_LENGTH_MAX = 255;

const unpacked = (base64: string): Promise<string> => {
  const packed = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  return new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
};

/**
 * Returns the run to open at start-up, or null if there is none or the URL names one. Rejects with a one-line error.
 */
export const loadInitialRun = async (href: string): Promise<InitialRun | null> => {
  const { searchParams, hash } = new URL(href);
  if (['scenario', 'lesson'].some((name) => searchParams.has(name)) || new URLSearchParams(hash.slice(1)).has('run'))
    return null;
  const written = document.getElementById(ELEMENT);
  if (written !== null) {
    const text = written.textContent ?? '';
    return { name: '', text: written.getAttribute('type') === 'application/gzip' ? await unpacked(text) : text };
  }
  const name = searchParams.get(PARAMETER)?.slice(0, NAME_LENGTH_MAX) ?? null;
  if (name === null) return null;
  const response = await fetch(OPENED);
  if (!response.ok) throw new Error(`${name}: ${response.status} ${response.statusText}`);
  return { name, text: await response.text() };
};
