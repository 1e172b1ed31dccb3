/** Reports assignments to `process.env`, so that a variable is seen even if it is deleted again. */

type Listener = (name: string, value: string) => void;

/** Returns `variables` with a listener. As in Node.js, an assigned value becomes a string. */
export const watched = (variables: NodeJS.ProcessEnv, listener: Listener): NodeJS.ProcessEnv =>
  new Proxy(variables, {
    set: (own, name, value) => {
      listener(String(name), String(value));
      return Reflect.set(own, name, String(value));
    },
    defineProperty: (own, name, descriptor) => {
      if ('value' in descriptor) listener(String(name), String(descriptor.value));
      return Reflect.defineProperty(own, name, descriptor);
    },
  });

const listeners = new Set<Listener>();
let installed: { readonly real: NodeJS.ProcessEnv; readonly proxy: NodeJS.ProcessEnv } | null = null;

/** Calls `listener` for each assignment until the returned function is called. Concurrent tests share one proxy. */
export const watchEnvironment = (listener: Listener): (() => void) => {
  if (process.env !== installed?.proxy) {
    const real = process.env;
    installed = { real, proxy: watched(real, (name, value) => listeners.forEach((call) => call(name, value))) };
    process.env = installed.proxy;
  }
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    // An object that the test has put in its place stays there.
    if (listeners.size === 0 && process.env === installed?.proxy) process.env = installed.real;
  };
};
