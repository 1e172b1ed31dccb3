/**
 * The functions with which connections take turns in PGlite's one session. They are in `pg_catalog`, where neither a
 * migration nor an ORM looks.
 */

/** The error of a request for an advisory lock that another connection holds. No client ever receives it. */
export const LOCK_TAKEN = 'FL001';

/** Returns what the session holds, as `HeldState` in JSON. `pg_settings` leaves out custom settings such as `app.tenant`. */
const STATE = `
CREATE FUNCTION pg_catalog.faultline_state(custom text[]) RETURNS json LANGUAGE plpgsql AS $$ BEGIN
  RETURN json_build_object(
    'user', session_user,
    'role', current_setting('role'),
    'settings', ARRAY(
      SELECT ARRAY[name, setting] FROM pg_settings WHERE source = 'session' AND name NOT IN
        ('transaction_isolation', 'transaction_read_only', 'transaction_deferrable')
      UNION ALL SELECT ARRAY[name, current_setting(name)] FROM unnest(custom) name WHERE current_setting(name, true) <> ''),
    'prepared', ARRAY(SELECT ARRAY[name, CASE WHEN from_sql THEN statement END] FROM pg_prepared_statements),
    'channels', ARRAY(SELECT pg_listening_channels()),
    'hasCursors', EXISTS (SELECT FROM pg_cursors),
    'hasLocks', EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory'),
    'hasObjects', pg_my_temp_schema() <> 0 AND
      EXISTS (SELECT FROM pg_depend WHERE refclassid = 'pg_namespace'::regclass AND refobjid = pg_my_temp_schema()));
END $$`;

/**
 * The session has the advisory locks of one connection. Those of the others are rows of a table, one for each time that
 * a lock was taken. The functions that take a lock are replaced by ones that look there first.
 */
const LOCKS = `
CREATE TABLE pg_catalog.faultline_locks (connection int, key bigint[], suffix text);
GRANT SELECT ON pg_catalog.faultline_locks TO PUBLIC;

DO $$ DECLARE original record; BEGIN
  FOR original IN
    SELECT proname AS name, oidvectortypes(proargtypes) AS types, CASE pronargs WHEN 1 THEN '$1' ELSE '$1, $2' END AS key,
      prorettype::regtype AS result
    FROM pg_proc WHERE proname ~ '^pg_(try_)?advisory_(xact_)?lock(_shared)?$' ORDER BY oid
  LOOP
    EXECUTE format('ALTER FUNCTION %s(%s) RENAME TO faultline_%1$s', original.name, original.types);
    EXECUTE format(
      'CREATE FUNCTION pg_catalog.%s(%s) RETURNS %s STRICT LANGUAGE plpgsql AS $f$ BEGIN
         IF EXISTS (SELECT FROM faultline_locks WHERE key = ARRAY[%s]::bigint[] AND %s) THEN %s; END IF;
         %s faultline_%1$s(%4$s);
       END $f$',
      original.name, original.types, original.result, original.key,
      CASE WHEN original.name ~ 'shared' THEN 'suffix = ''''' ELSE 'true' END,
      CASE WHEN original.name ~ 'try' THEN 'RETURN false' ELSE 'RAISE SQLSTATE ''${LOCK_TAKEN}''' END,
      CASE WHEN original.name ~ 'try' THEN 'RETURN' ELSE 'PERFORM' END);
  END LOOP;
END $$;

CREATE FUNCTION pg_catalog.faultline_park_locks(owner int) RETURNS void LANGUAGE plpgsql AS $$
DECLARE held record; was_held boolean; BEGIN
  FOR held IN
    SELECT CASE objsubid WHEN 1 THEN ARRAY[classid::bigint << 32 | objid::bigint] ELSE ARRAY[classid::int, objid::int] END AS key,
      CASE mode WHEN 'ShareLock' THEN '_shared' ELSE '' END AS suffix
    FROM pg_locks WHERE locktype = 'advisory'
  LOOP LOOP
    EXECUTE format('SELECT pg_advisory_unlock%s(%s)', held.suffix, array_to_string(held.key, ',')) INTO was_held;
    EXIT WHEN NOT was_held;
    INSERT INTO faultline_locks VALUES (owner, held.key, held.suffix);
  END LOOP; END LOOP;
END $$;

CREATE FUNCTION pg_catalog.faultline_resume_locks(owner int) RETURNS void LANGUAGE plpgsql AS $$
DECLARE held record; BEGIN
  FOR held IN DELETE FROM faultline_locks WHERE connection = owner RETURNING key, suffix LOOP
    EXECUTE format('SELECT faultline_pg_advisory_lock%s(%s)', held.suffix, array_to_string(held.key, ','));
  END LOOP;
END $$`;

/**
 * The temporary objects of the other connections have other names, and do not depend on the temporary schema, so that
 * `DISCARD TEMP` leaves them alone.
 */
const TEMPORARY_OBJECTS = `
CREATE TABLE pg_catalog.faultline_names (connection int, catalog text, object oid, name name);

CREATE FUNCTION pg_catalog.faultline_park_objects(owner int) RETURNS void LANGUAGE plpgsql AS $$
DECLARE catalog text; prefix text; BEGIN
  FOR catalog, prefix IN VALUES ('pg_class', 'rel'), ('pg_type', 'typ'), ('pg_proc', 'pro') LOOP
    EXECUTE format(
      'WITH parked AS (
         INSERT INTO faultline_names SELECT $1, %1$L, oid, %2$sname FROM %1$s
         WHERE %2$snamespace = pg_my_temp_schema() AND %2$sname <> ''parked '' || oid RETURNING object)
       UPDATE %1$s SET %2$sname = ''parked '' || oid FROM parked WHERE oid = object', catalog, prefix) USING owner;
  END LOOP;
  UPDATE pg_depend SET refclassid = 0, refobjsubid = owner
  WHERE refclassid = 'pg_namespace'::regclass AND refobjid = pg_my_temp_schema();
END $$;

CREATE FUNCTION pg_catalog.faultline_resume_objects(owner int) RETURNS void LANGUAGE plpgsql AS $$
DECLARE catalog text; prefix text; BEGIN
  FOR catalog, prefix IN VALUES ('pg_class', 'rel'), ('pg_type', 'typ'), ('pg_proc', 'pro') LOOP
    EXECUTE format(
      'WITH parked AS (DELETE FROM faultline_names WHERE connection = $1 AND catalog = %1$L RETURNING object, name)
       UPDATE %1$s SET %2$sname = name FROM parked WHERE oid = object', catalog, prefix) USING owner;
  END LOOP;
  UPDATE pg_depend SET refclassid = 'pg_namespace'::regclass, refobjsubid = 0 WHERE refclassid = 0 AND refobjsubid = owner;
END $$`;

/**
 * Does what a new session of PostgreSQL does: applies the settings of the database and the role, and then those given,
 * and logs in. A name that is no role stands for the superuser.
 */
const LOG_IN = `
CREATE FUNCTION pg_catalog.faultline_log_in(login text, settings text[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE pair record; role_id oid := coalesce((SELECT oid FROM pg_authid WHERE rolname = login), 10); BEGIN
  FOR pair IN
    SELECT name, substr(setting, length(name) + 2) AS value
    FROM unnest(ARRAY['session_authorization=' || pg_get_userbyid(role_id)] || ARRAY(
      SELECT unnest(setconfig) FROM pg_db_role_setting
      WHERE setrole IN (0, role_id) AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
      ORDER BY setrole, setdatabase) || settings) WITH ORDINALITY given (setting, position), split_part(setting, '=', 1) name
    ORDER BY name = 'role', name = 'session_authorization', position
  LOOP
    PERFORM set_config(pair.name, pair.value, false);
  END LOOP;
END $$`;

export const SESSION_SQL: string = [STATE, LOCKS, TEMPORARY_OBJECTS, LOG_IN].join(';\n');
