/** Light or dark: the system's, until somebody chooses the other one; the browser remembers it. */

const KEPT = 'faultline.theme';
type Theme = 'light' | 'dark';

const kept = (): Theme | null => {
  try {
    const said = localStorage.getItem(KEPT);
    return said === 'light' || said === 'dark' ? said : null;
  } catch {
    return null;
  }
};

/** Each colour of the style sheet is two, of which this chooses one. */
const apply = (theme: Theme): void => {
  document.documentElement.style.colorScheme = theme;
};

export const startTheme = (): void => {
  const theme = kept();
  if (theme !== null) apply(theme);
  // A presenter goes from lesson to lesson without leaving projector mode.
  const address = new URL(location.href);
  if (!address.searchParams.has('projector')) return;
  document.body.toggleAttribute('data-projector', true);
  address.searchParams.delete('projector');
  history.replaceState(null, '', address);
};

export const toggleTheme = (): void => {
  const now =
    document.documentElement.style.colorScheme ||
    (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  const theme = now === 'dark' ? 'light' : 'dark';
  apply(theme);
  try {
    localStorage.setItem(KEPT, theme);
  } catch {
    // It lasts as long as the page.
  }
};
