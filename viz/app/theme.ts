/** The light or dark theme. It follows the system until the user chooses one, which is kept in local storage. */

const STORAGE_KEY = 'faultline.theme';
type Theme = 'light' | 'dark';

const storedTheme = (): Theme | null => {
  try {
    const said = localStorage.getItem(STORAGE_KEY);
    return said === 'light' || said === 'dark' ? said : null;
  } catch {
    return null;
  }
};

/** Applies a theme. Each colour in the style sheet has a light and a dark variant, selected by `color-scheme`. */
const apply = (theme: Theme): void => {
  document.documentElement.style.colorScheme = theme;
};

export const startTheme = (): void => {
  const theme = storedTheme();
  if (theme !== null) apply(theme);
  // The `projector` parameter keeps projector mode on when a presenter moves between lessons.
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
    localStorage.setItem(STORAGE_KEY, theme);
  } catch {
    // Without local storage, the theme lasts until the page is closed.
  }
};
