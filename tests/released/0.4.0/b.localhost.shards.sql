--
-- PostgreSQL database dump
--


-- Dumped from database version 15.20 (Debian 15.20-0+deb12u1)
-- Dumped by pg_dump version 15.20 (Debian 15.20-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: posthouse_92c61bf1_shard1; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA posthouse_92c61bf1_shard1;


--
-- Name: posthouse_92c61bf1_shard2; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA posthouse_92c61bf1_shard2;


--
-- Name: blob_leases_come(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.blob_leases_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    INSERT INTO blob_usage (account, bytes) VALUES (new.account, new.bytes)
        ON CONFLICT (account) DO UPDATE SET bytes = blob_usage.bytes + excluded.bytes;
    RETURN new;
END $$;


--
-- Name: blob_leases_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.blob_leases_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_usage SET bytes = bytes - old.bytes WHERE account = old.account;
    DELETE FROM blob_usage WHERE account = old.account AND bytes <= 0;
    RETURN new;
END $$;


--
-- Name: blobs_change(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.blobs_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs - 1, bytes = bytes - old.bytes WHERE cached = (old.chunks IS NULL)::integer;
    UPDATE blob_totals SET blobs = blobs + 1, bytes = bytes + new.bytes WHERE cached = (new.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_come(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.blobs_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs + 1, bytes = bytes + new.bytes WHERE cached = (new.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.blobs_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs - 1, bytes = bytes - old.bytes WHERE cached = (old.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_refused(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.blobs_refused() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    IF EXISTS (SELECT 1 FROM refused_blobs WHERE blob = new.blob) THEN RAISE 'the operator refuses this file'; END IF;
    RETURN new;
END $$;


--
-- Name: instr(bytea, bytea); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.instr(bytea, bytea) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$SELECT position($2 IN $1)$_$;


--
-- Name: instr(text, text); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.instr(text, text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$SELECT position($2 IN $1)$_$;


--
-- Name: mailbags_come(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.mailbags_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    INSERT INTO mailbag_usage (destination, origin, bags, bytes) VALUES (new.destination, new.origin, 0, 0)
        ON CONFLICT DO NOTHING;
    UPDATE mailbag_usage SET bags = bags + 1, bytes = bytes + new.size
        WHERE destination = new.destination AND origin = new.origin;
    RETURN new;
END $$;


--
-- Name: mailbags_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.mailbags_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE mailbag_usage SET bags = bags - 1, bytes = bytes - old.size
        WHERE destination = old.destination AND origin = old.origin;
    DELETE FROM mailbag_usage WHERE destination = old.destination AND origin = old.origin AND bags = 0;
    RETURN new;
END $$;


--
-- Name: slots_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard1.slots_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    DELETE FROM slot_outbox WHERE slot = old.id;
    RETURN new;
END $$;


--
-- Name: blob_leases_come(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.blob_leases_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    INSERT INTO blob_usage (account, bytes) VALUES (new.account, new.bytes)
        ON CONFLICT (account) DO UPDATE SET bytes = blob_usage.bytes + excluded.bytes;
    RETURN new;
END $$;


--
-- Name: blob_leases_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.blob_leases_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_usage SET bytes = bytes - old.bytes WHERE account = old.account;
    DELETE FROM blob_usage WHERE account = old.account AND bytes <= 0;
    RETURN new;
END $$;


--
-- Name: blobs_change(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.blobs_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs - 1, bytes = bytes - old.bytes WHERE cached = (old.chunks IS NULL)::integer;
    UPDATE blob_totals SET blobs = blobs + 1, bytes = bytes + new.bytes WHERE cached = (new.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_come(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.blobs_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs + 1, bytes = bytes + new.bytes WHERE cached = (new.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.blobs_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs - 1, bytes = bytes - old.bytes WHERE cached = (old.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_refused(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.blobs_refused() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    IF EXISTS (SELECT 1 FROM refused_blobs WHERE blob = new.blob) THEN RAISE 'the operator refuses this file'; END IF;
    RETURN new;
END $$;


--
-- Name: instr(bytea, bytea); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.instr(bytea, bytea) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$SELECT position($2 IN $1)$_$;


--
-- Name: instr(text, text); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.instr(text, text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$SELECT position($2 IN $1)$_$;


--
-- Name: mailbags_come(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.mailbags_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    INSERT INTO mailbag_usage (destination, origin, bags, bytes) VALUES (new.destination, new.origin, 0, 0)
        ON CONFLICT DO NOTHING;
    UPDATE mailbag_usage SET bags = bags + 1, bytes = bytes + new.size
        WHERE destination = new.destination AND origin = new.origin;
    RETURN new;
END $$;


--
-- Name: mailbags_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.mailbags_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE mailbag_usage SET bags = bags - 1, bytes = bytes - old.size
        WHERE destination = old.destination AND origin = old.origin;
    DELETE FROM mailbag_usage WHERE destination = old.destination AND origin = old.origin AND bags = 0;
    RETURN new;
END $$;


--
-- Name: slots_go(); Type: FUNCTION; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE FUNCTION posthouse_92c61bf1_shard2.slots_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    DELETE FROM slot_outbox WHERE slot = old.id;
    RETURN new;
END $$;


--
-- Name: blob_leases_come(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.blob_leases_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    INSERT INTO blob_usage (account, bytes) VALUES (new.account, new.bytes)
        ON CONFLICT (account) DO UPDATE SET bytes = blob_usage.bytes + excluded.bytes;
    RETURN new;
END $$;


--
-- Name: blob_leases_go(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.blob_leases_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_usage SET bytes = bytes - old.bytes WHERE account = old.account;
    DELETE FROM blob_usage WHERE account = old.account AND bytes <= 0;
    RETURN new;
END $$;


--
-- Name: blobs_change(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.blobs_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs - 1, bytes = bytes - old.bytes WHERE cached = (old.chunks IS NULL)::integer;
    UPDATE blob_totals SET blobs = blobs + 1, bytes = bytes + new.bytes WHERE cached = (new.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_come(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.blobs_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs + 1, bytes = bytes + new.bytes WHERE cached = (new.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_go(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.blobs_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE blob_totals SET blobs = blobs - 1, bytes = bytes - old.bytes WHERE cached = (old.chunks IS NULL)::integer;
    RETURN new;
END $$;


--
-- Name: blobs_refused(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.blobs_refused() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    IF EXISTS (SELECT 1 FROM refused_blobs WHERE blob = new.blob) THEN RAISE 'the operator refuses this file'; END IF;
    RETURN new;
END $$;


--
-- Name: instr(bytea, bytea); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.instr(bytea, bytea) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$SELECT position($2 IN $1)$_$;


--
-- Name: instr(text, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.instr(text, text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $_$SELECT position($2 IN $1)$_$;


--
-- Name: mailbags_come(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.mailbags_come() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    INSERT INTO mailbag_usage (destination, origin, bags, bytes) VALUES (new.destination, new.origin, 0, 0)
        ON CONFLICT DO NOTHING;
    UPDATE mailbag_usage SET bags = bags + 1, bytes = bytes + new.size
        WHERE destination = new.destination AND origin = new.origin;
    RETURN new;
END $$;


--
-- Name: mailbags_go(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.mailbags_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE mailbag_usage SET bags = bags - 1, bytes = bytes - old.size
        WHERE destination = old.destination AND origin = old.origin;
    DELETE FROM mailbag_usage WHERE destination = old.destination AND origin = old.origin AND bags = 0;
    RETURN new;
END $$;


--
-- Name: slots_go(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.slots_go() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    DELETE FROM slot_outbox WHERE slot = old.id;
    RETURN new;
END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: accounts; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.accounts (
    account bytea NOT NULL,
    head bytea NOT NULL,
    seq bigint NOT NULL,
    created bigint NOT NULL,
    created_rooms bigint DEFAULT 0 NOT NULL
);


--
-- Name: activity; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.activity (
    account bytea NOT NULL,
    day bigint NOT NULL
);


--
-- Name: admin_tokens; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.admin_tokens (
    token_hash bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    may_write bigint NOT NULL,
    created bigint NOT NULL,
    expires bigint,
    scim bigint DEFAULT 0 NOT NULL
);


--
-- Name: admissions; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.admissions (
    account bytea NOT NULL,
    expires bigint NOT NULL,
    issuer text COLLATE pg_catalog."C",
    subject text COLLATE pg_catalog."C",
    name text COLLATE pg_catalog."C",
    person text COLLATE pg_catalog."C",
    teams text COLLATE pg_catalog."C",
    sign_in text COLLATE pg_catalog."C",
    full_name text COLLATE pg_catalog."C"
);


--
-- Name: aliases; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.aliases (
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL,
    binding bytea NOT NULL
);


--
-- Name: aside; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.aside (
    id bigint NOT NULL,
    room bytea NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    hub text NOT NULL COLLATE pg_catalog."C",
    needs bigint NOT NULL,
    received bigint NOT NULL,
    item bytea NOT NULL,
    reported bigint DEFAULT 0 NOT NULL
);


--
-- Name: aside_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.aside ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.aside_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: audit; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.audit (
    id bigint NOT NULL,
    at bigint NOT NULL,
    who text NOT NULL COLLATE pg_catalog."C",
    method text NOT NULL COLLATE pg_catalog."C",
    path text NOT NULL COLLATE pg_catalog."C",
    status bigint NOT NULL
);


--
-- Name: audit_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.audit ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: blob_leases; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.blob_leases (
    account bytea NOT NULL,
    blob bytea NOT NULL,
    bytes bigint NOT NULL,
    expires bigint NOT NULL
);


--
-- Name: blob_totals; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.blob_totals (
    cached bigint NOT NULL,
    blobs bigint NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: blob_usage; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.blob_usage (
    account bytea NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: blobs; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.blobs (
    id bigint NOT NULL,
    blob bytea NOT NULL,
    token bytea NOT NULL,
    length bigint NOT NULL,
    bytes bigint NOT NULL,
    used bigint NOT NULL,
    chunks bytea
);


--
-- Name: blobs_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.blobs ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.blobs_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: blocks; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.blocks (
    by_account bytea NOT NULL,
    account bytea NOT NULL
);


--
-- Name: claims; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.claims (
    claim_hash bytea NOT NULL,
    created bigint NOT NULL,
    answer bytea NOT NULL
);


--
-- Name: code_key; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.code_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: code_prefixes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.code_prefixes (
    day bigint NOT NULL,
    prefix text NOT NULL COLLATE pg_catalog."C",
    sent bigint NOT NULL,
    entered bigint NOT NULL
);


--
-- Name: codes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.codes (
    account bytea NOT NULL,
    created bigint NOT NULL,
    address bytea NOT NULL,
    prefix text COLLATE pg_catalog."C",
    code bytea,
    tries bigint NOT NULL,
    remembered text COLLATE pg_catalog."C"
);


--
-- Name: commits; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.commits (
    id bigint NOT NULL,
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    commit_hash bytea NOT NULL,
    created bigint NOT NULL,
    decided bytea NOT NULL
);


--
-- Name: commits_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.commits ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.commits_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: cursors; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.cursors (
    origin text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    touched bigint NOT NULL
);


--
-- Name: deletions; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.deletions (
    account bytea NOT NULL,
    deleted bigint NOT NULL,
    wish bytea
);


--
-- Name: device_state; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.device_state (
    device bigint NOT NULL,
    incarnation bytea,
    acked bigint NOT NULL,
    next bigint NOT NULL,
    given bigint DEFAULT 0 NOT NULL,
    greeted bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='70');


--
-- Name: devices; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.devices (
    id bigint NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    active bigint NOT NULL,
    announced bigint DEFAULT 0 NOT NULL,
    shut bigint,
    let_in bigint DEFAULT 0 NOT NULL,
    used bigint
);


--
-- Name: devices_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.devices ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.devices_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: digest_keys; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.digest_keys (
    room bytea NOT NULL,
    key bytea NOT NULL
);


--
-- Name: digest_shards; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.digest_shards (
    shard bigint NOT NULL
);


--
-- Name: events; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.events (
    account bytea NOT NULL,
    seq bigint NOT NULL,
    event bytea NOT NULL
);


--
-- Name: evidence; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.evidence (
    id bigint NOT NULL,
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    commit_hash bytea NOT NULL,
    created bigint NOT NULL,
    decided bytea NOT NULL
);


--
-- Name: evidence_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: exclusions; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.exclusions (
    room bytea NOT NULL,
    account bytea NOT NULL
);


--
-- Name: forks; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.forks (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    relay text NOT NULL COLLATE pg_catalog."C",
    began bytea NOT NULL,
    found bigint NOT NULL,
    proven bigint NOT NULL
);


--
-- Name: former_names; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.former_names (
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL,
    binding bytea NOT NULL
);


--
-- Name: group_infos; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.group_infos (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    group_info bytea NOT NULL
);


--
-- Name: identities; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.identities (
    issuer text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL
);


--
-- Name: invites; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.invites (
    token_hash bytea NOT NULL,
    uses_left bigint NOT NULL,
    expires bigint NOT NULL,
    created bigint NOT NULL,
    note text COLLATE pg_catalog."C",
    person text COLLATE pg_catalog."C",
    teams text COLLATE pg_catalog."C",
    guest_days bigint,
    mailed bigint
);


--
-- Name: items; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.items (
    id bigint NOT NULL,
    kind bigint NOT NULL,
    room bytea NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    received bigint NOT NULL,
    submitter bigint,
    number bigint,
    relays bytea,
    body bytea NOT NULL,
    mark bytea,
    welcome bigint,
    welcome_bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard1.items ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: journal; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.journal (
    id bigint NOT NULL,
    turn bigint NOT NULL,
    records bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard1.journal ALTER COLUMN records SET STORAGE EXTERNAL;


--
-- Name: journal_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.journal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.journal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: key_files; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.key_files (
    name text NOT NULL,
    sealed bytea NOT NULL
);


--
-- Name: key_packages; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.key_packages (
    device bigint NOT NULL,
    suite bigint NOT NULL,
    last_resort bigint NOT NULL,
    hash bytea NOT NULL,
    key_package bytea NOT NULL,
    not_after bigint DEFAULT '9223372036854775807'::bigint NOT NULL
);


--
-- Name: lanes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.lanes (
    id bigint NOT NULL,
    peer text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    acked bigint NOT NULL,
    base bigint DEFAULT 0 NOT NULL,
    handed bigint DEFAULT 1 NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL,
    sending bigint DEFAULT 0 NOT NULL
);


--
-- Name: lanes_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.lanes ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.lanes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: lease; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.lease (
    one bigint DEFAULT 1 NOT NULL,
    domain text NOT NULL,
    version bigint NOT NULL,
    state text DEFAULT 'active'::text NOT NULL,
    term bigint DEFAULT 0 NOT NULL,
    node text DEFAULT ''::text NOT NULL,
    until timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    CONSTRAINT lease_one_check CHECK ((one = 1))
);


--
-- Name: listings; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.listings (
    room bytea NOT NULL,
    account bytea NOT NULL,
    "position" text NOT NULL COLLATE pg_catalog."C",
    words text NOT NULL COLLATE pg_catalog."C",
    listing bytea NOT NULL
);


--
-- Name: mailbag_usage; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.mailbag_usage (
    destination text NOT NULL COLLATE pg_catalog."C",
    origin text NOT NULL COLLATE pg_catalog."C",
    bags bigint NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: mailbags; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.mailbags (
    id bigint NOT NULL,
    destination text NOT NULL COLLATE pg_catalog."C",
    origin text NOT NULL COLLATE pg_catalog."C",
    envelope bytea NOT NULL,
    expires bigint NOT NULL,
    until bigint NOT NULL,
    size bigint NOT NULL,
    sealed bytea NOT NULL
);


--
-- Name: mailbags_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.mailbags ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.mailbags_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: mailbags_left; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.mailbags_left (
    peer text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    holder text NOT NULL COLLATE pg_catalog."C",
    until bigint NOT NULL
);


--
-- Name: mailbox; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.mailbox (
    device bigint NOT NULL,
    seq bigint NOT NULL,
    item bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: manifest_evidence; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.manifest_evidence (
    id bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    pinned bytea NOT NULL,
    other bytea NOT NULL,
    found bigint NOT NULL,
    settled bigint NOT NULL
);


--
-- Name: manifest_evidence_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.manifest_evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.manifest_evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: manifests; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.manifests (
    domain text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    manifest bytea NOT NULL
);


--
-- Name: mark_key; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.mark_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: media_quotas; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.media_quotas (
    account bytea NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: members; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.members (
    room bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    home text NOT NULL COLLATE pg_catalog."C",
    from_epoch bigint NOT NULL,
    to_epoch bigint
);


--
-- Name: moves; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.moves (
    account bytea NOT NULL,
    home text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL
);


--
-- Name: next_names; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.next_names (
    account bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: node_settings; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.node_settings (
    node text NOT NULL,
    settings text NOT NULL
);


--
-- Name: nodes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.nodes (
    node text NOT NULL,
    version text NOT NULL,
    seen timestamp with time zone NOT NULL
);


--
-- Name: notices; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.notices (
    id bigint NOT NULL,
    created bigint NOT NULL,
    expires bigint NOT NULL,
    account bytea,
    text text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: notices_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.notices ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.notices_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: notices_read; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.notices_read (
    account bytea NOT NULL,
    device bytea NOT NULL,
    notice bigint NOT NULL
);


--
-- Name: open_ends; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.open_ends (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    parts bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: outbox; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.outbox (
    lane bigint NOT NULL,
    seq bigint NOT NULL,
    item bigint NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: owner; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.owner (
    one bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    turn bigint DEFAULT 0 NOT NULL,
    slot_change bigint DEFAULT 0 NOT NULL,
    part bigint DEFAULT 0 NOT NULL,
    shards bigint DEFAULT 0 NOT NULL
);


--
-- Name: parcels; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.parcels (
    peer bigint NOT NULL,
    seq bigint NOT NULL,
    body bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard1.parcels ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: peer_rules; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.peer_rules (
    domain text NOT NULL COLLATE pg_catalog."C",
    rule bigint NOT NULL,
    created bigint NOT NULL
);


--
-- Name: people; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.people (
    person text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea,
    full_name text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    sign_in text COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C",
    scim text COLLATE pg_catalog."C",
    listed bigint DEFAULT 1 NOT NULL,
    guest_until bigint,
    deactivated bigint,
    held bigint DEFAULT 0 NOT NULL,
    removed bigint,
    words text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    bot bigint DEFAULT 0 NOT NULL
);


--
-- Name: person_words; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.person_words (
    word text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: pins; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.pins (
    domain text NOT NULL COLLATE pg_catalog."C",
    manifest bytea NOT NULL,
    version bigint DEFAULT 0 NOT NULL
);


--
-- Name: refusals; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.refusals (
    origin text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    seq bigint NOT NULL,
    reason bigint NOT NULL,
    detail text NOT NULL COLLATE pg_catalog."C",
    created bigint NOT NULL
);


--
-- Name: refused_blobs; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.refused_blobs (
    blob bytea NOT NULL,
    since bigint NOT NULL,
    note text COLLATE pg_catalog."C"
);


--
-- Name: reports; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.reports (
    id bigint NOT NULL,
    created bigint NOT NULL,
    by_account bytea NOT NULL,
    about text COLLATE pg_catalog."C",
    about_account bytea NOT NULL,
    why text COLLATE pg_catalog."C",
    messages text NOT NULL COLLATE pg_catalog."C",
    closed bigint
);


--
-- Name: reports_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.reports ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.reports_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: restores; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.restores (
    relay text NOT NULL COLLATE pg_catalog."C",
    found bigint NOT NULL,
    told bigint NOT NULL,
    paid bigint NOT NULL
);


--
-- Name: rooms; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.rooms (
    room bytea NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    suite bigint NOT NULL,
    context bytea NOT NULL,
    founded bytea,
    active bigint NOT NULL,
    closed bigint DEFAULT 0 NOT NULL,
    team_wait bigint DEFAULT 0 NOT NULL
);


--
-- Name: sessions; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.sessions (
    token_hash bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    expires bigint NOT NULL
);


--
-- Name: shard_lanes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.shard_lanes (
    peer bigint NOT NULL,
    acked bigint DEFAULT 0 NOT NULL,
    received bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='20');


--
-- Name: shards; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.shards (
    part bigint NOT NULL,
    server text COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: silences; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.silences (
    relay text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL
);


--
-- Name: slot_outbox; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.slot_outbox (
    peer text NOT NULL COLLATE pg_catalog."C",
    slot bigint NOT NULL,
    change bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: slots; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.slots (
    id bigint NOT NULL,
    room bytea NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    kind bigint NOT NULL,
    tag bytea NOT NULL,
    version bigint NOT NULL,
    epoch bigint NOT NULL,
    change bigint NOT NULL,
    device bigint,
    body bytea NOT NULL,
    written bigint NOT NULL
)
WITH (fillfactor='70', vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard1.slots ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: slots_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard1.slots ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard1.slots_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: snapshots; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.snapshots (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    snapshot bytea NOT NULL
);


--
-- Name: submit_windows; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.submit_windows (
    device bigint NOT NULL,
    accepted bigint NOT NULL,
    taken bytea NOT NULL
)
WITH (fillfactor='45');
ALTER TABLE ONLY posthouse_92c61bf1_shard1.submit_windows ALTER COLUMN taken SET STORAGE PLAIN;


--
-- Name: suspensions; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.suspensions (
    account bytea NOT NULL,
    since bigint NOT NULL,
    reason text COLLATE pg_catalog."C"
);


--
-- Name: team_members; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.team_members (
    team bytea NOT NULL,
    person text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: teams; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.teams (
    team bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    folded text NOT NULL COLLATE pg_catalog."C",
    words text NOT NULL COLLATE pg_catalog."C",
    scim text COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C"
);


--
-- Name: tickets; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.tickets (
    ticket bytea NOT NULL,
    claimant bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    key_package bytea NOT NULL,
    created bigint NOT NULL,
    used_room bytea,
    used_epoch bigint,
    claim bytea NOT NULL
);


--
-- Name: unused_shards; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.unused_shards (
    name text NOT NULL,
    server text
);


--
-- Name: upkeep; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.upkeep (
    one bigint NOT NULL,
    last_backup bigint,
    last_damage bigint,
    claim text,
    turn bigint NOT NULL,
    CONSTRAINT upkeep_one_check CHECK ((one = 1))
);


--
-- Name: wake_key; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.wake_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: wakes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.wakes (
    account bytea NOT NULL,
    device bytea NOT NULL,
    settings text NOT NULL COLLATE pg_catalog."C",
    sent bigint NOT NULL,
    last bigint NOT NULL
);


--
-- Name: welcomes; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.welcomes (
    id bigint NOT NULL,
    body bytea NOT NULL
);
ALTER TABLE ONLY posthouse_92c61bf1_shard1.welcomes ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: withheld; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.withheld (
    device bigint NOT NULL,
    room bytea NOT NULL,
    claimant bytea NOT NULL,
    received bigint NOT NULL,
    body bytea
);


--
-- Name: words; Type: TABLE; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard1.words (
    relay text NOT NULL COLLATE pg_catalog."C",
    mark bytea NOT NULL,
    created bigint NOT NULL
);


--
-- Name: accounts; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.accounts (
    account bytea NOT NULL,
    head bytea NOT NULL,
    seq bigint NOT NULL,
    created bigint NOT NULL,
    created_rooms bigint DEFAULT 0 NOT NULL
);


--
-- Name: activity; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.activity (
    account bytea NOT NULL,
    day bigint NOT NULL
);


--
-- Name: admin_tokens; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.admin_tokens (
    token_hash bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    may_write bigint NOT NULL,
    created bigint NOT NULL,
    expires bigint,
    scim bigint DEFAULT 0 NOT NULL
);


--
-- Name: admissions; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.admissions (
    account bytea NOT NULL,
    expires bigint NOT NULL,
    issuer text COLLATE pg_catalog."C",
    subject text COLLATE pg_catalog."C",
    name text COLLATE pg_catalog."C",
    person text COLLATE pg_catalog."C",
    teams text COLLATE pg_catalog."C",
    sign_in text COLLATE pg_catalog."C",
    full_name text COLLATE pg_catalog."C"
);


--
-- Name: aliases; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.aliases (
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL,
    binding bytea NOT NULL
);


--
-- Name: aside; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.aside (
    id bigint NOT NULL,
    room bytea NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    hub text NOT NULL COLLATE pg_catalog."C",
    needs bigint NOT NULL,
    received bigint NOT NULL,
    item bytea NOT NULL,
    reported bigint DEFAULT 0 NOT NULL
);


--
-- Name: aside_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.aside ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.aside_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: audit; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.audit (
    id bigint NOT NULL,
    at bigint NOT NULL,
    who text NOT NULL COLLATE pg_catalog."C",
    method text NOT NULL COLLATE pg_catalog."C",
    path text NOT NULL COLLATE pg_catalog."C",
    status bigint NOT NULL
);


--
-- Name: audit_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.audit ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: blob_leases; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.blob_leases (
    account bytea NOT NULL,
    blob bytea NOT NULL,
    bytes bigint NOT NULL,
    expires bigint NOT NULL
);


--
-- Name: blob_totals; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.blob_totals (
    cached bigint NOT NULL,
    blobs bigint NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: blob_usage; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.blob_usage (
    account bytea NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: blobs; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.blobs (
    id bigint NOT NULL,
    blob bytea NOT NULL,
    token bytea NOT NULL,
    length bigint NOT NULL,
    bytes bigint NOT NULL,
    used bigint NOT NULL,
    chunks bytea
);


--
-- Name: blobs_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.blobs ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.blobs_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: blocks; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.blocks (
    by_account bytea NOT NULL,
    account bytea NOT NULL
);


--
-- Name: claims; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.claims (
    claim_hash bytea NOT NULL,
    created bigint NOT NULL,
    answer bytea NOT NULL
);


--
-- Name: code_key; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.code_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: code_prefixes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.code_prefixes (
    day bigint NOT NULL,
    prefix text NOT NULL COLLATE pg_catalog."C",
    sent bigint NOT NULL,
    entered bigint NOT NULL
);


--
-- Name: codes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.codes (
    account bytea NOT NULL,
    created bigint NOT NULL,
    address bytea NOT NULL,
    prefix text COLLATE pg_catalog."C",
    code bytea,
    tries bigint NOT NULL,
    remembered text COLLATE pg_catalog."C"
);


--
-- Name: commits; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.commits (
    id bigint NOT NULL,
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    commit_hash bytea NOT NULL,
    created bigint NOT NULL,
    decided bytea NOT NULL
);


--
-- Name: commits_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.commits ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.commits_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: cursors; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.cursors (
    origin text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    touched bigint NOT NULL
);


--
-- Name: deletions; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.deletions (
    account bytea NOT NULL,
    deleted bigint NOT NULL,
    wish bytea
);


--
-- Name: device_state; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.device_state (
    device bigint NOT NULL,
    incarnation bytea,
    acked bigint NOT NULL,
    next bigint NOT NULL,
    given bigint DEFAULT 0 NOT NULL,
    greeted bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='70');


--
-- Name: devices; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.devices (
    id bigint NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    active bigint NOT NULL,
    announced bigint DEFAULT 0 NOT NULL,
    shut bigint,
    let_in bigint DEFAULT 0 NOT NULL,
    used bigint
);


--
-- Name: devices_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.devices ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.devices_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: digest_keys; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.digest_keys (
    room bytea NOT NULL,
    key bytea NOT NULL
);


--
-- Name: digest_shards; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.digest_shards (
    shard bigint NOT NULL
);


--
-- Name: events; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.events (
    account bytea NOT NULL,
    seq bigint NOT NULL,
    event bytea NOT NULL
);


--
-- Name: evidence; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.evidence (
    id bigint NOT NULL,
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    commit_hash bytea NOT NULL,
    created bigint NOT NULL,
    decided bytea NOT NULL
);


--
-- Name: evidence_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: exclusions; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.exclusions (
    room bytea NOT NULL,
    account bytea NOT NULL
);


--
-- Name: forks; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.forks (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    relay text NOT NULL COLLATE pg_catalog."C",
    began bytea NOT NULL,
    found bigint NOT NULL,
    proven bigint NOT NULL
);


--
-- Name: former_names; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.former_names (
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL,
    binding bytea NOT NULL
);


--
-- Name: group_infos; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.group_infos (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    group_info bytea NOT NULL
);


--
-- Name: identities; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.identities (
    issuer text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL
);


--
-- Name: invites; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.invites (
    token_hash bytea NOT NULL,
    uses_left bigint NOT NULL,
    expires bigint NOT NULL,
    created bigint NOT NULL,
    note text COLLATE pg_catalog."C",
    person text COLLATE pg_catalog."C",
    teams text COLLATE pg_catalog."C",
    guest_days bigint,
    mailed bigint
);


--
-- Name: items; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.items (
    id bigint NOT NULL,
    kind bigint NOT NULL,
    room bytea NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    received bigint NOT NULL,
    submitter bigint,
    number bigint,
    relays bytea,
    body bytea NOT NULL,
    mark bytea,
    welcome bigint,
    welcome_bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard2.items ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: journal; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.journal (
    id bigint NOT NULL,
    turn bigint NOT NULL,
    records bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard2.journal ALTER COLUMN records SET STORAGE EXTERNAL;


--
-- Name: journal_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.journal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.journal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: key_files; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.key_files (
    name text NOT NULL,
    sealed bytea NOT NULL
);


--
-- Name: key_packages; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.key_packages (
    device bigint NOT NULL,
    suite bigint NOT NULL,
    last_resort bigint NOT NULL,
    hash bytea NOT NULL,
    key_package bytea NOT NULL,
    not_after bigint DEFAULT '9223372036854775807'::bigint NOT NULL
);


--
-- Name: lanes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.lanes (
    id bigint NOT NULL,
    peer text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    acked bigint NOT NULL,
    base bigint DEFAULT 0 NOT NULL,
    handed bigint DEFAULT 1 NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL,
    sending bigint DEFAULT 0 NOT NULL
);


--
-- Name: lanes_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.lanes ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.lanes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: lease; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.lease (
    one bigint DEFAULT 1 NOT NULL,
    domain text NOT NULL,
    version bigint NOT NULL,
    state text DEFAULT 'active'::text NOT NULL,
    term bigint DEFAULT 0 NOT NULL,
    node text DEFAULT ''::text NOT NULL,
    until timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    CONSTRAINT lease_one_check CHECK ((one = 1))
);


--
-- Name: listings; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.listings (
    room bytea NOT NULL,
    account bytea NOT NULL,
    "position" text NOT NULL COLLATE pg_catalog."C",
    words text NOT NULL COLLATE pg_catalog."C",
    listing bytea NOT NULL
);


--
-- Name: mailbag_usage; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.mailbag_usage (
    destination text NOT NULL COLLATE pg_catalog."C",
    origin text NOT NULL COLLATE pg_catalog."C",
    bags bigint NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: mailbags; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.mailbags (
    id bigint NOT NULL,
    destination text NOT NULL COLLATE pg_catalog."C",
    origin text NOT NULL COLLATE pg_catalog."C",
    envelope bytea NOT NULL,
    expires bigint NOT NULL,
    until bigint NOT NULL,
    size bigint NOT NULL,
    sealed bytea NOT NULL
);


--
-- Name: mailbags_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.mailbags ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.mailbags_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: mailbags_left; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.mailbags_left (
    peer text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    holder text NOT NULL COLLATE pg_catalog."C",
    until bigint NOT NULL
);


--
-- Name: mailbox; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.mailbox (
    device bigint NOT NULL,
    seq bigint NOT NULL,
    item bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: manifest_evidence; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.manifest_evidence (
    id bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    pinned bytea NOT NULL,
    other bytea NOT NULL,
    found bigint NOT NULL,
    settled bigint NOT NULL
);


--
-- Name: manifest_evidence_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.manifest_evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.manifest_evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: manifests; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.manifests (
    domain text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    manifest bytea NOT NULL
);


--
-- Name: mark_key; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.mark_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: media_quotas; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.media_quotas (
    account bytea NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: members; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.members (
    room bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    home text NOT NULL COLLATE pg_catalog."C",
    from_epoch bigint NOT NULL,
    to_epoch bigint
);


--
-- Name: moves; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.moves (
    account bytea NOT NULL,
    home text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL
);


--
-- Name: next_names; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.next_names (
    account bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: node_settings; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.node_settings (
    node text NOT NULL,
    settings text NOT NULL
);


--
-- Name: nodes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.nodes (
    node text NOT NULL,
    version text NOT NULL,
    seen timestamp with time zone NOT NULL
);


--
-- Name: notices; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.notices (
    id bigint NOT NULL,
    created bigint NOT NULL,
    expires bigint NOT NULL,
    account bytea,
    text text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: notices_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.notices ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.notices_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: notices_read; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.notices_read (
    account bytea NOT NULL,
    device bytea NOT NULL,
    notice bigint NOT NULL
);


--
-- Name: open_ends; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.open_ends (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    parts bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: outbox; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.outbox (
    lane bigint NOT NULL,
    seq bigint NOT NULL,
    item bigint NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: owner; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.owner (
    one bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    turn bigint DEFAULT 0 NOT NULL,
    slot_change bigint DEFAULT 0 NOT NULL,
    part bigint DEFAULT 0 NOT NULL,
    shards bigint DEFAULT 0 NOT NULL
);


--
-- Name: parcels; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.parcels (
    peer bigint NOT NULL,
    seq bigint NOT NULL,
    body bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard2.parcels ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: peer_rules; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.peer_rules (
    domain text NOT NULL COLLATE pg_catalog."C",
    rule bigint NOT NULL,
    created bigint NOT NULL
);


--
-- Name: people; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.people (
    person text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea,
    full_name text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    sign_in text COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C",
    scim text COLLATE pg_catalog."C",
    listed bigint DEFAULT 1 NOT NULL,
    guest_until bigint,
    deactivated bigint,
    held bigint DEFAULT 0 NOT NULL,
    removed bigint,
    words text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    bot bigint DEFAULT 0 NOT NULL
);


--
-- Name: person_words; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.person_words (
    word text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: pins; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.pins (
    domain text NOT NULL COLLATE pg_catalog."C",
    manifest bytea NOT NULL,
    version bigint DEFAULT 0 NOT NULL
);


--
-- Name: refusals; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.refusals (
    origin text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    seq bigint NOT NULL,
    reason bigint NOT NULL,
    detail text NOT NULL COLLATE pg_catalog."C",
    created bigint NOT NULL
);


--
-- Name: refused_blobs; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.refused_blobs (
    blob bytea NOT NULL,
    since bigint NOT NULL,
    note text COLLATE pg_catalog."C"
);


--
-- Name: reports; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.reports (
    id bigint NOT NULL,
    created bigint NOT NULL,
    by_account bytea NOT NULL,
    about text COLLATE pg_catalog."C",
    about_account bytea NOT NULL,
    why text COLLATE pg_catalog."C",
    messages text NOT NULL COLLATE pg_catalog."C",
    closed bigint
);


--
-- Name: reports_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.reports ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.reports_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: restores; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.restores (
    relay text NOT NULL COLLATE pg_catalog."C",
    found bigint NOT NULL,
    told bigint NOT NULL,
    paid bigint NOT NULL
);


--
-- Name: rooms; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.rooms (
    room bytea NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    suite bigint NOT NULL,
    context bytea NOT NULL,
    founded bytea,
    active bigint NOT NULL,
    closed bigint DEFAULT 0 NOT NULL,
    team_wait bigint DEFAULT 0 NOT NULL
);


--
-- Name: sessions; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.sessions (
    token_hash bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    expires bigint NOT NULL
);


--
-- Name: shard_lanes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.shard_lanes (
    peer bigint NOT NULL,
    acked bigint DEFAULT 0 NOT NULL,
    received bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='20');


--
-- Name: shards; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.shards (
    part bigint NOT NULL,
    server text COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: silences; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.silences (
    relay text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL
);


--
-- Name: slot_outbox; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.slot_outbox (
    peer text NOT NULL COLLATE pg_catalog."C",
    slot bigint NOT NULL,
    change bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: slots; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.slots (
    id bigint NOT NULL,
    room bytea NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    kind bigint NOT NULL,
    tag bytea NOT NULL,
    version bigint NOT NULL,
    epoch bigint NOT NULL,
    change bigint NOT NULL,
    device bigint,
    body bytea NOT NULL,
    written bigint NOT NULL
)
WITH (fillfactor='70', vacuum_truncate='false');
ALTER TABLE ONLY posthouse_92c61bf1_shard2.slots ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: slots_id_seq; Type: SEQUENCE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE posthouse_92c61bf1_shard2.slots ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME posthouse_92c61bf1_shard2.slots_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: snapshots; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.snapshots (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    snapshot bytea NOT NULL
);


--
-- Name: submit_windows; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.submit_windows (
    device bigint NOT NULL,
    accepted bigint NOT NULL,
    taken bytea NOT NULL
)
WITH (fillfactor='45');
ALTER TABLE ONLY posthouse_92c61bf1_shard2.submit_windows ALTER COLUMN taken SET STORAGE PLAIN;


--
-- Name: suspensions; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.suspensions (
    account bytea NOT NULL,
    since bigint NOT NULL,
    reason text COLLATE pg_catalog."C"
);


--
-- Name: team_members; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.team_members (
    team bytea NOT NULL,
    person text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: teams; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.teams (
    team bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    folded text NOT NULL COLLATE pg_catalog."C",
    words text NOT NULL COLLATE pg_catalog."C",
    scim text COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C"
);


--
-- Name: tickets; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.tickets (
    ticket bytea NOT NULL,
    claimant bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    key_package bytea NOT NULL,
    created bigint NOT NULL,
    used_room bytea,
    used_epoch bigint,
    claim bytea NOT NULL
);


--
-- Name: unused_shards; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.unused_shards (
    name text NOT NULL,
    server text
);


--
-- Name: upkeep; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.upkeep (
    one bigint NOT NULL,
    last_backup bigint,
    last_damage bigint,
    claim text,
    turn bigint NOT NULL,
    CONSTRAINT upkeep_one_check CHECK ((one = 1))
);


--
-- Name: wake_key; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.wake_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: wakes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.wakes (
    account bytea NOT NULL,
    device bytea NOT NULL,
    settings text NOT NULL COLLATE pg_catalog."C",
    sent bigint NOT NULL,
    last bigint NOT NULL
);


--
-- Name: welcomes; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.welcomes (
    id bigint NOT NULL,
    body bytea NOT NULL
);
ALTER TABLE ONLY posthouse_92c61bf1_shard2.welcomes ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: withheld; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.withheld (
    device bigint NOT NULL,
    room bytea NOT NULL,
    claimant bytea NOT NULL,
    received bigint NOT NULL,
    body bytea
);


--
-- Name: words; Type: TABLE; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TABLE posthouse_92c61bf1_shard2.words (
    relay text NOT NULL COLLATE pg_catalog."C",
    mark bytea NOT NULL,
    created bigint NOT NULL
);


--
-- Name: accounts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.accounts (
    account bytea NOT NULL,
    head bytea NOT NULL,
    seq bigint NOT NULL,
    created bigint NOT NULL,
    created_rooms bigint DEFAULT 0 NOT NULL
);


--
-- Name: activity; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.activity (
    account bytea NOT NULL,
    day bigint NOT NULL
);


--
-- Name: admin_tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.admin_tokens (
    token_hash bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    may_write bigint NOT NULL,
    created bigint NOT NULL,
    expires bigint,
    scim bigint DEFAULT 0 NOT NULL
);


--
-- Name: admissions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.admissions (
    account bytea NOT NULL,
    expires bigint NOT NULL,
    issuer text COLLATE pg_catalog."C",
    subject text COLLATE pg_catalog."C",
    name text COLLATE pg_catalog."C",
    person text COLLATE pg_catalog."C",
    teams text COLLATE pg_catalog."C",
    sign_in text COLLATE pg_catalog."C",
    full_name text COLLATE pg_catalog."C"
);


--
-- Name: aliases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.aliases (
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL,
    binding bytea NOT NULL
);


--
-- Name: aside; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.aside (
    id bigint NOT NULL,
    room bytea NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    hub text NOT NULL COLLATE pg_catalog."C",
    needs bigint NOT NULL,
    received bigint NOT NULL,
    item bytea NOT NULL,
    reported bigint DEFAULT 0 NOT NULL
);


--
-- Name: aside_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.aside ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.aside_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: audit; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.audit (
    id bigint NOT NULL,
    at bigint NOT NULL,
    who text NOT NULL COLLATE pg_catalog."C",
    method text NOT NULL COLLATE pg_catalog."C",
    path text NOT NULL COLLATE pg_catalog."C",
    status bigint NOT NULL
);


--
-- Name: audit_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.audit ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: blob_leases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.blob_leases (
    account bytea NOT NULL,
    blob bytea NOT NULL,
    bytes bigint NOT NULL,
    expires bigint NOT NULL
);


--
-- Name: blob_totals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.blob_totals (
    cached bigint NOT NULL,
    blobs bigint NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: blob_usage; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.blob_usage (
    account bytea NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: blobs; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.blobs (
    id bigint NOT NULL,
    blob bytea NOT NULL,
    token bytea NOT NULL,
    length bigint NOT NULL,
    bytes bigint NOT NULL,
    used bigint NOT NULL,
    chunks bytea
);


--
-- Name: blobs_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.blobs ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.blobs_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: blocks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.blocks (
    by_account bytea NOT NULL,
    account bytea NOT NULL
);


--
-- Name: claims; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.claims (
    claim_hash bytea NOT NULL,
    created bigint NOT NULL,
    answer bytea NOT NULL
);


--
-- Name: code_key; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.code_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: code_prefixes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.code_prefixes (
    day bigint NOT NULL,
    prefix text NOT NULL COLLATE pg_catalog."C",
    sent bigint NOT NULL,
    entered bigint NOT NULL
);


--
-- Name: codes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.codes (
    account bytea NOT NULL,
    created bigint NOT NULL,
    address bytea NOT NULL,
    prefix text COLLATE pg_catalog."C",
    code bytea,
    tries bigint NOT NULL,
    remembered text COLLATE pg_catalog."C"
);


--
-- Name: commits; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.commits (
    id bigint NOT NULL,
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    commit_hash bytea NOT NULL,
    created bigint NOT NULL,
    decided bytea NOT NULL
);


--
-- Name: commits_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.commits ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.commits_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: cursors; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.cursors (
    origin text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    touched bigint NOT NULL
);


--
-- Name: deletions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deletions (
    account bytea NOT NULL,
    deleted bigint NOT NULL,
    wish bytea
);


--
-- Name: device_state; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.device_state (
    device bigint NOT NULL,
    incarnation bytea,
    acked bigint NOT NULL,
    next bigint NOT NULL,
    given bigint DEFAULT 0 NOT NULL,
    greeted bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='70');


--
-- Name: devices; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.devices (
    id bigint NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    active bigint NOT NULL,
    announced bigint DEFAULT 0 NOT NULL,
    shut bigint,
    let_in bigint DEFAULT 0 NOT NULL,
    used bigint
);


--
-- Name: devices_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.devices ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.devices_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: digest_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.digest_keys (
    room bytea NOT NULL,
    key bytea NOT NULL
);


--
-- Name: digest_shards; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.digest_shards (
    shard bigint NOT NULL
);


--
-- Name: events; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.events (
    account bytea NOT NULL,
    seq bigint NOT NULL,
    event bytea NOT NULL
);


--
-- Name: evidence; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.evidence (
    id bigint NOT NULL,
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    commit_hash bytea NOT NULL,
    created bigint NOT NULL,
    decided bytea NOT NULL
);


--
-- Name: evidence_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: exclusions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.exclusions (
    room bytea NOT NULL,
    account bytea NOT NULL
);


--
-- Name: forks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.forks (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    relay text NOT NULL COLLATE pg_catalog."C",
    began bytea NOT NULL,
    found bigint NOT NULL,
    proven bigint NOT NULL
);


--
-- Name: former_names; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.former_names (
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL,
    binding bytea NOT NULL
);


--
-- Name: group_infos; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.group_infos (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    group_info bytea NOT NULL
);


--
-- Name: identities; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.identities (
    issuer text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL COLLATE pg_catalog."C",
    account bytea NOT NULL
);


--
-- Name: invites; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.invites (
    token_hash bytea NOT NULL,
    uses_left bigint NOT NULL,
    expires bigint NOT NULL,
    created bigint NOT NULL,
    note text COLLATE pg_catalog."C",
    person text COLLATE pg_catalog."C",
    teams text COLLATE pg_catalog."C",
    guest_days bigint,
    mailed bigint
);


--
-- Name: items; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.items (
    id bigint NOT NULL,
    kind bigint NOT NULL,
    room bytea NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    received bigint NOT NULL,
    submitter bigint,
    number bigint,
    relays bytea,
    body bytea NOT NULL,
    mark bytea,
    welcome bigint,
    welcome_bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY public.items ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: journal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.journal (
    id bigint NOT NULL,
    turn bigint NOT NULL,
    records bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY public.journal ALTER COLUMN records SET STORAGE EXTERNAL;


--
-- Name: journal_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.journal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.journal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: key_files; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.key_files (
    name text NOT NULL,
    sealed bytea NOT NULL
);


--
-- Name: key_packages; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.key_packages (
    device bigint NOT NULL,
    suite bigint NOT NULL,
    last_resort bigint NOT NULL,
    hash bytea NOT NULL,
    key_package bytea NOT NULL,
    not_after bigint DEFAULT '9223372036854775807'::bigint NOT NULL
);


--
-- Name: lanes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.lanes (
    id bigint NOT NULL,
    peer text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    acked bigint NOT NULL,
    base bigint DEFAULT 0 NOT NULL,
    handed bigint DEFAULT 1 NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL,
    sending bigint DEFAULT 0 NOT NULL
);


--
-- Name: lanes_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.lanes ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.lanes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: lease; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.lease (
    one bigint DEFAULT 1 NOT NULL,
    domain text NOT NULL,
    version bigint NOT NULL,
    state text DEFAULT 'active'::text NOT NULL,
    term bigint DEFAULT 0 NOT NULL,
    node text DEFAULT ''::text NOT NULL,
    until timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    CONSTRAINT lease_one_check CHECK ((one = 1))
);


--
-- Name: listings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.listings (
    room bytea NOT NULL,
    account bytea NOT NULL,
    "position" text NOT NULL COLLATE pg_catalog."C",
    words text NOT NULL COLLATE pg_catalog."C",
    listing bytea NOT NULL
);


--
-- Name: mailbag_usage; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mailbag_usage (
    destination text NOT NULL COLLATE pg_catalog."C",
    origin text NOT NULL COLLATE pg_catalog."C",
    bags bigint NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: mailbags; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mailbags (
    id bigint NOT NULL,
    destination text NOT NULL COLLATE pg_catalog."C",
    origin text NOT NULL COLLATE pg_catalog."C",
    envelope bytea NOT NULL,
    expires bigint NOT NULL,
    until bigint NOT NULL,
    size bigint NOT NULL,
    sealed bytea NOT NULL
);


--
-- Name: mailbags_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.mailbags ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.mailbags_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: mailbags_left; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mailbags_left (
    peer text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    next bigint NOT NULL,
    holder text NOT NULL COLLATE pg_catalog."C",
    until bigint NOT NULL
);


--
-- Name: mailbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mailbox (
    device bigint NOT NULL,
    seq bigint NOT NULL,
    item bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: manifest_evidence; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.manifest_evidence (
    id bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    pinned bytea NOT NULL,
    other bytea NOT NULL,
    found bigint NOT NULL,
    settled bigint NOT NULL
);


--
-- Name: manifest_evidence_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.manifest_evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.manifest_evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: manifests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.manifests (
    domain text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    manifest bytea NOT NULL
);


--
-- Name: mark_key; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mark_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: media_quotas; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.media_quotas (
    account bytea NOT NULL,
    bytes bigint NOT NULL
);


--
-- Name: members; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.members (
    room bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    home text NOT NULL COLLATE pg_catalog."C",
    from_epoch bigint NOT NULL,
    to_epoch bigint
);


--
-- Name: moves; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.moves (
    account bytea NOT NULL,
    home text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL
);


--
-- Name: next_names; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.next_names (
    account bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: node_settings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.node_settings (
    node text NOT NULL,
    settings text NOT NULL
);


--
-- Name: nodes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.nodes (
    node text NOT NULL,
    version text NOT NULL,
    seen timestamp with time zone NOT NULL
);


--
-- Name: notices; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notices (
    id bigint NOT NULL,
    created bigint NOT NULL,
    expires bigint NOT NULL,
    account bytea,
    text text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: notices_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.notices ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.notices_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: notices_read; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notices_read (
    account bytea NOT NULL,
    device bytea NOT NULL,
    notice bigint NOT NULL
);


--
-- Name: open_ends; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.open_ends (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    parts bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: outbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.outbox (
    lane bigint NOT NULL,
    seq bigint NOT NULL,
    item bigint NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: owner; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.owner (
    one bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    turn bigint DEFAULT 0 NOT NULL,
    slot_change bigint DEFAULT 0 NOT NULL,
    part bigint DEFAULT 0 NOT NULL,
    shards bigint DEFAULT 0 NOT NULL
);


--
-- Name: parcels; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.parcels (
    peer bigint NOT NULL,
    seq bigint NOT NULL,
    body bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE ONLY public.parcels ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: peer_rules; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.peer_rules (
    domain text NOT NULL COLLATE pg_catalog."C",
    rule bigint NOT NULL,
    created bigint NOT NULL
);


--
-- Name: people; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.people (
    person text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    account bytea,
    full_name text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    sign_in text COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C",
    scim text COLLATE pg_catalog."C",
    listed bigint DEFAULT 1 NOT NULL,
    guest_until bigint,
    deactivated bigint,
    held bigint DEFAULT 0 NOT NULL,
    removed bigint,
    words text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    bot bigint DEFAULT 0 NOT NULL
);


--
-- Name: person_words; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.person_words (
    word text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: pins; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pins (
    domain text NOT NULL COLLATE pg_catalog."C",
    manifest bytea NOT NULL,
    version bigint DEFAULT 0 NOT NULL
);


--
-- Name: refusals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.refusals (
    origin text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    incarnation bytea NOT NULL,
    seq bigint NOT NULL,
    reason bigint NOT NULL,
    detail text NOT NULL COLLATE pg_catalog."C",
    created bigint NOT NULL
);


--
-- Name: refused_blobs; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.refused_blobs (
    blob bytea NOT NULL,
    since bigint NOT NULL,
    note text COLLATE pg_catalog."C"
);


--
-- Name: reports; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reports (
    id bigint NOT NULL,
    created bigint NOT NULL,
    by_account bytea NOT NULL,
    about text COLLATE pg_catalog."C",
    about_account bytea NOT NULL,
    why text COLLATE pg_catalog."C",
    messages text NOT NULL COLLATE pg_catalog."C",
    closed bigint
);


--
-- Name: reports_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.reports ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.reports_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: restores; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restores (
    relay text NOT NULL COLLATE pg_catalog."C",
    found bigint NOT NULL,
    told bigint NOT NULL,
    paid bigint NOT NULL
);


--
-- Name: rooms; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rooms (
    room bytea NOT NULL,
    hub text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    suite bigint NOT NULL,
    context bytea NOT NULL,
    founded bytea,
    active bigint NOT NULL,
    closed bigint DEFAULT 0 NOT NULL,
    team_wait bigint DEFAULT 0 NOT NULL
);


--
-- Name: sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sessions (
    token_hash bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    expires bigint NOT NULL
);


--
-- Name: shard_lanes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.shard_lanes (
    peer bigint NOT NULL,
    acked bigint DEFAULT 0 NOT NULL,
    received bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='20');


--
-- Name: shards; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.shards (
    part bigint NOT NULL,
    server text COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: silences; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.silences (
    relay text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL
);


--
-- Name: slot_outbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.slot_outbox (
    peer text NOT NULL COLLATE pg_catalog."C",
    slot bigint NOT NULL,
    change bigint NOT NULL
)
WITH (vacuum_truncate='false');


--
-- Name: slots; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.slots (
    id bigint NOT NULL,
    room bytea NOT NULL,
    origin text NOT NULL COLLATE pg_catalog."C",
    kind bigint NOT NULL,
    tag bytea NOT NULL,
    version bigint NOT NULL,
    epoch bigint NOT NULL,
    change bigint NOT NULL,
    device bigint,
    body bytea NOT NULL,
    written bigint NOT NULL
)
WITH (fillfactor='70', vacuum_truncate='false');
ALTER TABLE ONLY public.slots ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: slots_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.slots ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.slots_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: snapshots; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.snapshots (
    room bytea NOT NULL,
    epoch bigint NOT NULL,
    snapshot bytea NOT NULL
);


--
-- Name: submit_windows; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.submit_windows (
    device bigint NOT NULL,
    accepted bigint NOT NULL,
    taken bytea NOT NULL
)
WITH (fillfactor='45');
ALTER TABLE ONLY public.submit_windows ALTER COLUMN taken SET STORAGE PLAIN;


--
-- Name: suspensions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.suspensions (
    account bytea NOT NULL,
    since bigint NOT NULL,
    reason text COLLATE pg_catalog."C"
);


--
-- Name: team_members; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.team_members (
    team bytea NOT NULL,
    person text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: teams; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.teams (
    team bytea NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    folded text NOT NULL COLLATE pg_catalog."C",
    words text NOT NULL COLLATE pg_catalog."C",
    scim text COLLATE pg_catalog."C",
    external_id text COLLATE pg_catalog."C"
);


--
-- Name: tickets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.tickets (
    ticket bytea NOT NULL,
    claimant bytea NOT NULL,
    account bytea NOT NULL,
    device bytea NOT NULL,
    key_package bytea NOT NULL,
    created bigint NOT NULL,
    used_room bytea,
    used_epoch bigint,
    claim bytea NOT NULL
);


--
-- Name: unused_shards; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.unused_shards (
    name text NOT NULL,
    server text
);


--
-- Name: upkeep; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.upkeep (
    one bigint NOT NULL,
    last_backup bigint,
    last_damage bigint,
    claim text,
    turn bigint NOT NULL,
    CONSTRAINT upkeep_one_check CHECK ((one = 1))
);


--
-- Name: wake_key; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.wake_key (
    one bigint NOT NULL,
    key bytea NOT NULL
);


--
-- Name: wakes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.wakes (
    account bytea NOT NULL,
    device bytea NOT NULL,
    settings text NOT NULL COLLATE pg_catalog."C",
    sent bigint NOT NULL,
    last bigint NOT NULL
);


--
-- Name: welcomes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.welcomes (
    id bigint NOT NULL,
    body bytea NOT NULL
);
ALTER TABLE ONLY public.welcomes ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: withheld; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.withheld (
    device bigint NOT NULL,
    room bytea NOT NULL,
    claimant bytea NOT NULL,
    received bigint NOT NULL,
    body bytea
);


--
-- Name: words; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.words (
    relay text NOT NULL COLLATE pg_catalog."C",
    mark bytea NOT NULL,
    created bigint NOT NULL
);


--
-- Data for Name: accounts; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.accounts VALUES ('\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', 0, 1799504367082, 0);


--
-- Data for Name: activity; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: admin_tokens; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: admissions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: aliases; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: aside; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: audit; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: blob_leases; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: blob_totals; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.blob_totals VALUES (0, 0, 0);
INSERT INTO posthouse_92c61bf1_shard1.blob_totals VALUES (1, 0, 0);


--
-- Data for Name: blob_usage; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: blobs; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: blocks; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: claims; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: code_key; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: code_prefixes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: codes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: commits; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: cursors; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: deletions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: device_state; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.device_state VALUES (1, '\xfd6e01aa339f47293fb3a137443037da', 11, 18, 17, 0);


--
-- Data for Name: devices; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.devices VALUES (1, '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1, 0, NULL, 0, NULL);


--
-- Data for Name: digest_keys; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: digest_shards; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: events; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: evidence; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: exclusions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: forks; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: former_names; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: group_infos; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: identities; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: invites; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: items; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.items VALUES (2, 2, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 1, 'b.localhost', 1799504390879, NULL, NULL, '\x826b612e6c6f63616c686f73746b622e6c6f63616c686f7374', '\xa20158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a601582032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e51802010300045820bc51cf87a093b56872e0f0fce3d1c67bec079a168f7f803f2a07b04c9b7fde4c0501201b000001a2fad1ead4584070013cb349f47c6d5cdada67267b629301037f113bee590c18646613c8c3652cc538c7efa2dad580ff50de584bf4321abece0d9278ed5dd8b696a328c5b8140002591a31000100012032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518000000000000000101000000010003000144c0d630447300963ad07004076498da5555c451ea5a7587d4976b30a549453a0c39a82c0b4f0c44bb927b1a59444bcdfa153c80638ba7b5e7dcc49b268dc544bea87627526b32e170a8795540843228a7e8bfc0170141222309342d02dac0954314b29b0a316518f676b080fc3a1db3225d598c791c37c6b22ff4e238165708ac3cac65ea8d915a6db36ca7a4158dc59b8e4c2182e8244f7acb07d14c822eca3ea9aa802770b80566c68941305f546ec674b8d0b0cb439315e1e1208089ba0453c7dca1368539c570d778dc8435f3c17996b42286272ba13b48b653843c3c9627068217bcac6476861e00ad5aa45b34a198bf732689f0be3b89264002c55b37a5c2041cee852a3d06113c0b861c95cd2bb644ef10ce0bcb3b2bea1b2dc84fe4e97418185487da0ee311c26cdcb0d1751956144de7dc83b9f45a004561d9f1109b1728dd6c0c1da921e1f89c3e17c65c5b47cfa6547e68644850473d8b3c8ebca4bb4760a7cc3eec53b98b20119593bd4423c9b0cc6514019a60a99b1a34952eea7e6388908b908ce5b8c0aaa0978dd57f32d88a7b339b4cbb109f39a35f95229094805010c9e4245a63497f273825f8fa140905a51022c9c1763512298a1e6b358acb7f7e6ca658a1573395ae36669ddbba329fa92e01d407fff647101622d25a30bd973477640b453c6a1f911a79810ab767aa77d99350881f0d48061ce40a91d36c529c59aeb5062c1666b3fc4814e28b6ae1bace31cba472894138bbd692374be2cc9d57c61afc9396675036d0594609bb9bbb54d15abcb279a2646368bda42cc500c29e7284714008bbe78e41d67a59b76d3de5c7bfa2b904a7bd229c50a306c967f47a519a9370bc461e9b9ab74792dbd233284ba53a83640a86345028823a379142fa5d6e1078f9ebc5dd7154a8919605317b3d4b89542476ecdc6f32935dace4aebf8680e388181b6a2df199a5dd497028e99f7262169398a1985c55f54231233975fcc3b23e6ab1ba7815eab034aa7423653329b3890ae4f533abe1a757b8a9647c3ad4b76cd41aca7600617181a7d5caccd3821d87743740a5182d2085a08a99a62976722bb35172767aec39bc64a666d68d298996df3572371b2b6e96bf77bb1909a73d6601bfc53424ba824a724ab876633e79bc1647318a66669ed4b4c906a947de1b5f6c79ad6dd7bd7911b09a36474988223509859d520c10aa5d955bab9dec7d19c0686cac33f361443a0906745b238e67996c3cbff160644a50708239494b273f7d5034cda6a65ef5c11a19595bfa900c9ba84af7369678bb83780cab80842ef11e42959dd2c41650a347d7441b169657cd212266c59cc6f30ad8d46560b624e5070d9aaa9e13eb85d9e723d7545b87326ecad0459c4b6c5acb03ad317b06c319d0f1c5543010ebb0385545ca28941b1c9b2955c1b375e52e6146c5b101acf515644390c9f4f042f4f42dd8e3c51d347e4b273c6072be7858ccc05a6edec273c319b3fdeac43f926099046a0b710127588d45304b41fa29f95a3395e95d13b99eade093c83621aa4285923044e529157e102f79174fe0c60d72834ef2794047a770c8acaece90c8bac49d6d46469dea2333f70dd10a623d749a641e80e45db45775a3fda1d8e251d81992b147b6e52adaa5e7cbc5144331c5d2ec3971b4e509ee68d970ce86c189e1774910d04308a9e7b114e5401e91f9eb2820188bcf238687143af83b613a8af12604fe98153823035dffd51d2ff75211762ff0f04114845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a6a7015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c026b612e6c6f63616c686f7374035820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060400055820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c065820188bcf238687143af83b613a8af12604fe98153823035dffd51d2ff75211762f071b000001a4ca4de40f58408a7e51c38dcd59cc3e3c6b8adbc2009dee074962670e354305fda6b0016710f61ede3391ebe1069149a10340724f300a290ceddb6473705abaa3317793679f09020001040003004e06f0f1f0f4000a02000a02f0f00330f96adca21045f890ce67734adbf09ffc963a3b5ed4871bd5f6fe3fca0f2efb1ee763bdfa211a24b053e92d7a3f9af532004040bd97766f92b60fec3ac179dfbacd853d4d93944a8f9e310a49805d56b19aefab7aa7cef025b34d0a3720b166d9a035b86672368e25e5bf0c2e986595d9f39d0052d044c0264358679765465822d782b35539773f21396d375737bcbbc7db5150064faac20a9758b461c94aec84c6231b9f12e9ca46d0be52bbb487c321a5519ed2f6a358e50a29f91d6a1c091eb973ce2069eb480d4fd838f7f208191b0e605976cceab1fdd0c05ff491ff30771901b1c1bbcad0c53fa9879c8fd80d30ec37e964136f32784eb87631aa2e6ac90a33b5a617101d413c6ffd8737797c15dcda578aa585c171391df658e53a07f2ba93c03431ad36706c158fc6d2a63e07afc74287efbc743473b45a47a57b5789f2a694da37ac44f940eadaa672b4bd6801a59152c221b0acd131817e873f0f65311b268e25c108c3a490768cb8a6670a5640cd06471bab71390ad11e9dbc4dbed5b76d7443f8c0348d35afc65a4edf926a2810b1d886a17113a1d422499ec05321b6b35a2c13f26baaf08a3edd5373c2e6c015b2c1b2d273cde2678234c8105307582309776b88e58968e1c26448f18657b8c9e0853358898136c01578d61172a9b0193a1e41e486032cb458564db579782e1330dac937ebfc0761680b289c650a9810de0715afd5b050575c2c033e59762f3cf97c04e8364ea48781867855a1329c5168f784a3a0d06a1138b84d63c2c5e860dc823c38d063fc91966e62c247ea502d0a53bad892df8910c9c24a2b1719e777b7e3422e4e1432da63b96e119813ecad7d71326c568cfe1aca7624b7b435b5cbe9685f0078ee86b0af868bed5887b27c0addeb77e608b882099495421d44d46fb95287b8dc555de05cc64469d771cb181a555d9129db22630b54ca26300d9f16b56ffb93ad13626f73bc4fc15a26dbac590498771420832056e51c209034c60e328518f516a01c1d163acbc8c47d949aa4be44459440287ceb7c2efa552fd03ca8ca4d3d673be2e6b9da755bcfac3c9926a5bf4c1ea6846cdc2b855159210b56504243a793c638cdd1b2e839545d736b851694c3bc29dfc790fc37aa68d49ec36a9235f8a70818b47ae9151abb1a901828de39362d946b620500fce73932a87fd3f03972274639895daa82b16e59b784891eb58422be8b5380b67811b23805c137dcec8d227550fef93720934c1ad371b057277d4a0206868596744f63e99cbe1b1b623c67c0ebc44ce0951f228b1c48808211a32d0906d72c8995e27da8217b87f85798816872f730e0b8abd36c742d9678c64671a3612a357887c9708b432222449c7bbc44a771a537aa6438af906525a34862524f4c0711a29a16b3e46ff705d0d2b246b6f226d4b34fff8867f5b01422514638eab1a48b67e925b98174899b109b639c00a8d0748388b9afec9ce4d337449b9655525d6a5b2686b46f9139a385d554895967bcc5cd7e1c7ea3886ececb2197b2a42b84031da108d5f48cc6884c813571b9e9a302149a1c87bc6987489e17c0584b962985574b489082d334bc07c6ea88420fa723a0cc8eec757b6582aa2de97f8e869270e875cc4085513bbec7f738c4409e766ac20793c487030d78ea70b729c59f339b5d7b25ddbb242f009d84850e2ac57c83cc0a9e20927bb61ac8e701f03994c5b4920832406a192ae43ab75680c39c6b82eb96c2cf12b05da23d06115e81034ca24092f8b62d68a0142ca894030928b12782c74998fbeacc3a48a4949e052cb17050f35c5dfe043804ef25bc8ac35ea15c6a6e08d27e709184e22c2b823957d1056ea87bd4d2d2e97aec212a44a44460f9182c8e395ae6348dcdc5c378e6044648a39e55f971ab3a3f5bb131b117e9d5e1f2dd80e30d402d95d2df08b1e2d3d48db128a6faae226520abdf26ccd9f499718a7bd0d122fbc6eaba8b2fe2d3ac102e03f60931f9a636658732749f599a230d7d201f19e596b759b5d72039e2b9fc75d0f1b1215d099e1e42b39cd0df20f690a6c021dcb004ad0095f6fac48dd308970559c43e7aded72a102c9fb58260911c9af6a9ec6659e9ffe0c1891ee7e8a7e60a24fabfad721d7fa90ea95af6158ed76057f1d3cb9feddfdab99fc660595fbe6721c557c227cb75e55223b1dd796d26f33e92dc2bf7a67a0ee8862d750e58b252477ec7a06eab38c4c657ff44bcb3c4addc5c9e438d118c2529cde6042772bbf4d339bb834ee717aef7faba28df5a4d2f0ea62a44a898f3e0de023cfd6c3157132ad5b05edfcf6638121f84df0d85c82a68ef55ee47d18ba43062b1917a7d3c967a698c3169c4931a1a1eacbdcd9cc9a63bc0482d82e639f5aea33e1d3e552b92b304a3d005dcc5633a1a06e052366166133fbcdeccf0d3f6c73b2eecad4d39c35230af1d59c86056bc1c24be1491cc90fb2c31b61ed38b09fa2824a50b3743f102c077760508ed768b81acca9b70235e1ab6d55022d64975e3c5e822104a9a3814ad17d288d47ddabd557d0ddd84f68890b26167a3d336f5049672492d622f547bd1352daab20c11b16e5dfd23472eeb519728d0fd21be588ac58d86af332d1d59ec46caf5ee4f32985434b83a1edd19ffca82082c5a561463cacb25bca32c9affefeebdf167ffb166d71be09c93db5b8c9eaa00595242830262a80ca7b5c5d9ba845423177970799c45215a58ca7137da89f56c7daa364c2b45bd626cb19be879790ee4724e019fe0c091edf4d67737abc57acc39e368142291206a3f6718dadeeef494153d04f381ee2e78edff24919d79aff81bdb7d940dd0ca5d4b60cd37b0910e6559892b188ef5db6d76a48d209d03731a09ace56fdbbd4d6db6aa61317c999419f80cb40ca8e9035f2b0652db542e9778a71fbf3fd2ad48bd2c2e9232bea5684598dfd33a4e115362ff98e47b5fc4a3432948964330d13be7b0663eee17a3cee616a4a23decc952b8248d889aa368f90080b0a3794a9b58b5e32f923b413fa5689a7cac3d00cc528fb3faa2398db57f24329d2c1ddeb1eb62fd0f01b8b90f29bece73ff5d5b308fc6e415e54ac533a16055802413a00f263290cea166570798a14a4d7d7e6fd6c51bb2f338e66951b59879977b55caaf55f5577372174e0dfc0d4358cd0506b09bf93530b24b2df3d3165db170a6ff96b06aa515caa7a13861342a0239226b77a7e73d70fbedcdf61d6080fcc3b6a8a6d1b7a56bab1298b62f5afd7800d40997c15d56f8d04f1d1e69e1d9bb6d5d7d115b8cd9ba8de8c6afb06a97bb558a15f63f100585bfd80a978172e8ab5b023c5fa8226f4cfb00916a6f70d85be2661320e197a0ec3a37f5c05d39d2f51071dcb9ec21c5d984a3e2d7a80661d37b0c61fc04d6db67a39343f0fe84231ed12b239ba98407fa8eead3a683f8fbf3dd8c62adcb4fc83d40409068e72e49dd4ce389cb5cd35a65a3b0c32f1113a1f39a3e5465a3b55ac3ad4750466d0b126705383751ccf4b2ef4494085c2a87323c2086658c3c8c04a4b99d44c04a037fe82095c4295636298104935de3b86747b46db797004df3af557ca6bdb15e00850ee02bcee125126d306d3e3c9993b0abd2d51949a27afbf754fb816ec12004263c3821f905c65c32d77978742567dc2791addc4bcef05e3465c16bb69b08592952815d7aa76e3d537f663a33f03b9602996609d60aeb6961477659b63cbe74e862c5512114728c5081bfb93ca2b9672657b5090bba1eaf6694256c582d82cf790a413c0351c1a61d7863c571bc7fd7803c7144b7a9c7014c96c144a564a5829ea7d98c8e42a86e3c5fbd333fb416ae760692467a50cdb4b1efb4b56d062d4ca31a3f527a7ea09de8b36dc4351b80b4a4c7e3149f1ab1c6911b92da2669e93b98d33b3cbb7a9a524e1163b4121c884ad8cb124a8dbb5362d780bca161aec7f96c43ba48421490631a2d6c5797c5974fc23131dcd99593539567d74fe446910c803ff83c76d70c6443074693760652186c2521693647828c1b5512a489edb70d9683bdb8097b06e344a2b6a6f3cca794b938c9b83d3291cb0d6062e66915827a0505444a04e264cf7a49cb0ba64a2a9305f99f98d1c48b28143e99212dc1412a7b46b031c173c68ce848b7f9b03d3a834fccac95e0b26754e85288c3202866c10d2110ad740f58820e1bb136979c7db6321c927a09bfac985be23e1ab6169df1087c34439449c2b7040e08898b51b00b5e7010b9330cec8983c4f5384ef6ad7c28b23ad33cc678831a622f1e829904e7650a71cef5c2c91b668cd60406cad64420d7c20d0bbed6f8708a47b4c4a27665313b98811ba017c4fcc1ceda7821fff56d38880d15a256cd28a2ed17a66588477ea8b2f68a4be1ea07960c35a8f906e33730db44832ad359397183fa8a46159cc14061a68dfb9fbcab3098468594a0c7e8d141846c94f12cb97e098b00f573e839bd6ed8b7caa554c97028754bbf51d96c5ca87dced37d010aa9ff82738de2474e418c6a930e1fe412a46c330134a9b886051d01086e65add0d26a79a62f4e93c27fe9a742a0519e46865f03463eb9593ff393b05b0646168dc33aba67e216b2f4be96b3cb3dd43c98745c77e96a18c1872323c0fa73afeeb210530a2c384c42ce206541e706ea064ac8b042a4dcccfe4ac06d733702002bde573835b4250ad65852951729966874c14b2648955777966f7c65cf04777d30a2eb5769142792fa5227ee24b5c5f4200799cd1adc566d67bbb0d80b267b5cc074428d1b6720222a1b83984e41a48ed8a19ab8c97578219c65b5e7e1b08207cc87735fc440b3f77b419df74d0416ce5f63786c28c2bb1110571046eb91cb9808b111b04c1b66b8be05b8df841a3da986ebc6b95f0c49659591fc9b0f8529829fa3015abca67488212eeba1d3a22526368245166d0592368fc5ae0959bbb40b5f91a921414199eae28b063099d0e9c1e1e3cdd6f1243b8b46d9584b97f45944c47c6dd290b45900f8cb3144884f5bb8bded4b0913207c6745697253b0a121785ae27d26939ace8b230ab2cefd136d8501a19794cac1219c7ec10b36597808134747259c1673582bab760d981e6ffbbb5ea190d4fb57b251475626aec1187b870a94b7b04740ac1f4aca802dbac793528991eca7974c56536f9b6f9be832ab0fffefe75cd1c0271bfa8845337fdfbbeaf856415699efdde9113f543005b8d7f56a8ed8431ac5e6881004da893c48eedb5607042bc5fb2f44a44460a6ce2a53fe31b50c9f9998ead28a915a1fb25f66e6082eedb5b24b1f90bd0adfbb643ddefca7a193341e5d79326a18bfc11f0438e46b214453a0594622a0692feece8c4662c73e17653a87ad842833ddfef688e0b55b57795d1ccbb902dcda67e96a2f4b0309801d1900c63582e8322d0f8bc92a805fc3968755f8f22ddd034ee4301a0baa9776e4c1dd0664cc26cb863770ba5505a5871e841f78597814f574c7832c9a59a7dc6c2a18566ae57d144a62bfabb0c32e7d3540f4a5d28c1e3cc96f16aba18499a2e679032fe94919d0e6dd543b4e099766266c167a2369a4e86050b1f0b02dc53074038a19adf8ce8dc10075a21d076f37cd1d7a7307b4359f52cba2ae0f94f0744eac49d557c83bf481eaf2d8e1b85dd001434abd4d9aabfede51b8c9bf567b423fd18cdc5fc592b63c727544da3bad40e9e201ba443a000b3052a6ae2a5306846f895dc02ea885c328172a2aeec88685751486b1c1fef26e647ba1aa4a2b9decdff06aed40c35d4b4e056c843ba4eb030837da27b20c990f64d3ac97fa5640a5443931c6e1a20c29656f34fc62c100fa90ca53971269eaf5c9f97f10db5b40e73e5649211f82d9b4c47a3bb812446cb1ceac5e06a4d523d68ff270c8aee7e08d66eaab5bf504f3cd4d446d25f528e5ebaec92677aeee66d7da4c70ac1557ed891e1b5d4a1c43d7b9cb99faa1fe4b3339b4ffa432002c3a7e493da93fc343976637700639305b80f5cd1840638c147d3fdd45df0523b65fc71d73adf89fe6549b698fdcb9c189f3161838513046d99418320e8ccbdeb4fa2b2d030d645641e4e09689ecd75705590add4abb60f97057d7319f9bfb26dea823db38e4a9da6bcef00606b2dea0fbe08ea621decd187ead63376482a9aac3a65b7b03801049874902f8f6ee464ec546fa18d42e2e300a44fa69f21367faf14863bfb273272b9d6558e791d04dc85524c2dbbd95c5a9767000216fb23f9515fb7ea3ec4d9507efc1641fb362898c9271d882ac42d73c74856674c8e9bde819945ad06d02adc1fce092e2bfbcf0a79442ec57981606d04c0ea7f8ab460c6ee37932f2865b261edd7c38b58f9a85063f559a28a6e254b41b960fd2e6493a02659dde3cef7b72537566751dd5e30046098f5aa0de1f5d934c054b2bee0047a335023a745b75b29049217173064baf8037f8740b7aa0a0741d3403e06a646ff3da0f849bf633f9d6e0028e2c1571a7e272cb3d8fa48fbd8639b39237f44bbf727a6d5f71d42eeb2dd11d3004431d638d9ad39b884d497b79230d26b0b860b8b99a1177e2acd389ba3a4d427488803e4b8fb575513b62e677d409fc29830492761cfca6531cd9347df0b651f06b1677b8dcd57f00c85999bbfe3b15b83d74e07bfb7fca6f84aa15d36d807f20e42b8d648ba90a799217b9bf69f27fad7ffe506c3a574081f256ab8828792054bb9d5e12221db05d5480210a8441ff66a1c5520f43554f827cc8877c8f7c88c79767295ab89050fd99c81c079c3292479213b81857b6d533e8cf215fdd269167bce107b651bbbb8e5c0c2ba9b43832e60d64213db30204164040a4f587a6f4289b0c6fcfbe260cf5d378208d73a8b6e270b157946acd6befe67f917cc244fc649984fec3b252383ec123ef8ffc1428837fd423d480921f15a9204040a6eb00e5ec448f68343c5721cd99493b018bfb31fe199642b2539a9055540262f510833a7875bd4cda18118591255ba6e25b1576ec9747db6236c2a2455f130a3006afde24ff6f2f6f633f2fffbf5962e4dcc0ed37dffc54b6401e4ca4f8d7841cbf121e7ebb6a4e85285cf5d31a762ecf30c98cc251ebb0ae0ae9aa87aeb3d9cff9d24970029b01bf0e0d6d2a6da93aa86a7c43786a29ff2d59f6df4f628decc9dd', NULL, NULL, 0);
INSERT INTO posthouse_92c61bf1_shard1.items VALUES (3, 3, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 1, 'b.localhost', 1799504390879, NULL, NULL, NULL, '\x', NULL, NULL, 0);
INSERT INTO posthouse_92c61bf1_shard1.items VALUES (4, 3, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 1, 'a.localhost', 1799504390879, NULL, NULL, NULL, '\x', NULL, NULL, 0);
INSERT INTO posthouse_92c61bf1_shard1.items VALUES (5, 4, '\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 'b.localhost', 0, 'b.localhost', 1799504410900, NULL, NULL, NULL, '\x8203a7015820f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e7302590115845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a7a8015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c025820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706036f626f6240612e6c6f63616c686f737404582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57056b622e6c6f63616c686f737406184e071b000001a2fad238eb08503724e5840b3e41afd6e6edfc5c767902584088f97119ab61177b3d561c7f3f3280bc84b8b447c143dc7e3f9802b76e74d7462c6268b2d30d04048b8281c4eb470b7328bb020cf8136aa84522f8d3c232150703a30158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a6015820f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73020003000458203cccd4b1ec82af6ed68d27784c7c8820340ffc4eabe25365b29a2f3a18ebcc7a0501201b000001a2fad23908584089358fbb9e71278815425b47f64a0a11236ba2baf3f03a21690860e683c0f03e58b6a3c0102b89deafda2221326ece35a039c7be699ba3537edda35b77516c05025917950001000120f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e730000000000000000010000000000034b700100010001004e44c0a07319c504311642c479e880c211c82d26b9bae669e83726c0b796e1e26db7559f263985e75a2152c5a34ef1459dd8a8d8232ef63949291a6a8c2c772d7aa649036f0795055116716ca020d2a1bb7829942dc3a01bd92234a14da561895755582aa97994e28ad5146a612338d411127d85a86403003c189ae710bd795b495bd037700219b0631037789d82b21390459eab617ae3ca648609153d48b6ae6590073620bfc9a830eba3eca155eea7492db677c841aa87569a5d91997003aef39994d4f26585d9ab8a72ce68e69e0e115c359396c7d395d5eabe911a195064afe261c0ab531c3c61b054268a0bc701802b9a6c4b9c9ba18b43060a4311256daa981eb42300f0a3e4a668360c1ad838ae78bb0330d59227f218cf178ddc36454ff53b893a06ba048f030716cd938edabb22b3e03456d18a9795b56bfc85931209288c486d9904d25c07ae28471b790c3aa994bfa47b9d00ad6f73667fdb93eeb5908f1bab1ce131462c7b919818e1f1623ccbbfdf5c0403f6c2bc4441fbe28a005681e6525265952b7955603beb772993510e02cceb980662f31a1bd8ab5b0a9c79a53e744906f3e2ca0fbc65250888576065c598a8eec75378f31e47aa323d675669116f05969276b5903a3b4ac8eb02a66c84b161cbeb14290a819a99a4bd6fcc4248920be1577f967b157d38c7b93bbc0ed06b8f6c0a58454526ba084ffc507b98a1fd5b94fa71211d1144ca72032fc54198623db2638442cb743fc6713fa07755cb6108e54eb6260247ea7e1e0c2628ea7c78995274f14d9ea2bd3184ac46625404c4973e55301f3b5402b352ebb270d80725401b65e66a9b7da1b8e2f1becd99472c182ac88060110c9487a34865e56d5d4c451f075c51570630b5194ac7914d034dd1f1c6e7328f2628363cba908450b0d1920fed689c3263bb935a2f5f72058680562ca381ce501b11f1afdd32c1adeb7be7c2ba86b8260cf31c6b6028629351724642f16c1fdd1261bcd9766c80329e61b5a2aa173c163c97425c066270b05812690788eae8813d26b66a7a502153547c1bc529703bc2b552d5291622e732c7f34bd256a9451a610c4ba2936b5955d346dac0662b209e098a307a0b308f777240e47ece4ac76dda1efe9a213820c7da26201a34041929b1a6f8b69ed3ced5e54ff00a583aa80a022ba9148471eeaa455af92a4c2ccda3259bc99c1351848061accdef98be1fbca0846599bea281ed36835d334f03da2b7755cf5070a934a3a3c1c4bbb5f227428878206822bef701c197839fbc692ff055be73a538f1bca15bcc14431a00fbb35c0397d0019af159316c169e1b382ad80139302247d2689257e51106443668f37018f7c69a65634a60ce480290004a551098c11dba9b34189e3d9c7ae3602ff4114cdbcbce68c83b505371df1a787d47584ed84ea5949f0ab00c1e343daec905cd4b598d9b7897babbdd7789570c04a91b33c971c82713524e15079b67686ac30d2937636b19a73009630e69987eacc5ca910dfe084fd7771d7d67a75335032d735bd3a98c46456073ca174cc9029123a9381312576820e502a7ae2451682a735a4b99a767aba60c7eea807ce2f852a096a2f7f9a5956b6777a9772235c01c0313cf6b3713b40f824efe09d7801f91f80f053b9018606bc68891f385d16df679fc52eb29a95fd48ae7d6e1803c373f6d35f354ae4b0bbb7944c07a49a2234b54bef150930ca05442848e6b5211d803177289c75651a22857efd663b2e60a3065038ad23ca04a8d602ba2f5b3cd063c678f675f546b34c291b5be0808ed60cef53712962148bb90cce7472f0493963d30099d8b1efb3a9ca1790cc132263c931556d16e87601ccf0bbb0b43b2cb50150a729a383721b5fb8db3a358c2600100f237f646259d52039e45611bfb6bd3f252e2736ec9e6414d888ff509b4ba2630dc85cea59834034a1b59a951eb77c0bac1214e977a02d20e1581a240d50550bb2b0767469436905452be6f845756531b10a09c63e5b5b6d96ad5b79585a0c74195ca3cb790b2c87eade35bb6057bce717a159145033cc363987b25267b0aa167e9d790332b5d8f529d876114beb1c3fb577604b7a158fa5d97930df2132612b9ad8dbc0be7c4ba88f6196db2645de5330ce6c7962168e3a8c975d5142be55b074526350364dd877f239a3e6e321c0f6623a9986780e434f5b1aa0122c24725220d9783b2e703fbc38256d4b218b9ce7f729073a775f5d5bbf3a85c31940b550a7e9c2c61b2809191d262d2c069e81239595a522fc04d0276341ab870bc9148b9c3463e221690c84d98e1673da004dd8b7c4d8101efea6640812504e752a18a4be1ac2e9d021606070bf5395c8901764f87332f4805fda6be42416bcdd82e857799c45b171ccc7e121ba4f6bc2b67ebc2fba7b1a51677d1f317f77cc00ee47e5448c5f7220c2f6593c526705b78329de348359aadd7347e5bcc77d365bd00da31f3f20a25d1535b0050df0a4704ea090a94615ed8c7de096b3a0409f6422cd96b6d23512d353291d5191192d6974f1626a36b220f2bc62388beb09698bffa8684b414a9e46cb62618fee07f16d30fcd8585562884b578c792843c90753e2889134856aaac260c1fe452004d3086cb147aa94e5d9321be830b10eca375cc45dfea4682f12befd4345d8402f0454219303fce490d36593660fa60c9ca926fbb80229975b13537d75466215a3b4184267b9946611c353fc7b4114535d1e99d0783850f784b972a7111d101aacbc94e22297f095cc04a0ab473a32e0138c6919eda044e81274257f2080bc8b7df1a0d68007e162ca2511646a156894bd6a9f75762d31c508cac54e21a752a5001971367509055d47407d5e82c2058bf3b91137c0b301dc62c5d4bb78fd8ac05541fe8258c3b95c643c58cb2b8472279a795d3cd0c22303c888c68b7b624e85413dc56a16ab91fd683e746c24da9724e4b9497dba6c22aa1c7f7a4e3b4b147e049ebe59fe49883b1f94c427544a0b847aae01add008b146b4a5fe986624693b8873337c05ff8d85b8f597b0db8b590d58949baa1bf03ae603c2c5cd68a65c6777910bedc2ac636e41457f20df5f3472aeb68bd554af28bca3cb6c117f90712d33b6c1867e5998fccf4b0f5849b41018c1b0b2158a8aff3476f117cbac53a09cf83685273cd1f324570c293d0e3979ce56597491afe1b71d3468b5438b957475270559203957a9887254110289b43a9f9847caf20868f86209f2a4e2d95710c2902c911a07f031ba91946db62be186b74987b8cc1ec9f61d78087646f2b845c4b115854016aff5a120d640660a08c15d54a7ecfd0fb4b32956bdad18fa68cce85e32b0d1e3f7208b477b443ee6b4b5523068bfb6309169cc434d90ddcfb837842aef9a6e0bfbd8fc627339bd805ee525858201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6071b000001a4ca4de60f584015a8467fcffb7069bb8b8b23863b6ff131a158012becbc795b33158c44be233bb2b97b9ad58ddb6a6a9895468c3830d1e607e34ea7721bb257cc50bfa33d9202020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e1beaccfafd00ad754586d3b21ece579a0c7ac727b1a0f40fb471e5f2008ca33209f2aaa494e4c883e5ff2d9229f5a38c4d86f64402656764549cceb64aee40a0040407438c382751e81ee06f267a84846b397e7a90c4a7b862b6f55b6b62f58f55f4d0f9589b782da0c7db8807ddcb93bc79d66c47d6bd34a328c564f46fc5f1b98050144c08b44c83775053ef2219817c692aa8f2912855ca898ab149125e7525ca32d58376b73d861feb086e689aefa780789271552b72ab67a0e8036210c7415543935f2fb7bb7e4c194b972c29a9d4e5ac6fb0482f7b2141836028b7942fa3218c53805ea922d95534ee0561d73ca6dad60a8fedc8e81d2b4ad796593b487e99154afa241ff5527ed1526c016887fd9aec0d72c160050475642f6130fb69420873aa145f9130e4a781729372dca24c990acfcf6b329212c9766c50abccf253750da85cfbdca20e91352365b78c8cc2fcd616db6290b71dbc6a96307b0cc35c015c807e1a87087a28b6b1a29e3ce2a253eb4b0cc41e5c734a916ec588951d01a4a4808ddaa80b1d4836ae30cbb745691228fbb8a45f1c249e3f3bdacd651072bc116e0b02ed8455143522ff05caaf3af24f3873b741ce75c1054b2564d525a7dd17480b6b6263c9e72092adbc43af5630ed89914eca11e8f7192f35c28b485475b7ca30b14024b892fd6ac26313457afb419f79bb80ca733dd8a7b1909895ce620444c9082c8c8f7376b5880797c161463266dd186b3410056cb2481daecc9ab15c8b589590562126a164bc32a28f510c076ac12031621428b4bee62b271d19aecf3a53991c11f50b593492484907ce59b96dcba0f340c827c64a3679444d811096a695697b14fa262bccc486d0a5a3983ac1fdd18a597c6beeb42052df87b1d7a091c543ff0d778e9b27d948188a4819eaf502db3722460c23663f35b5559587934cea2e3ba1c914163d73ecd5308583761de3670b01180f6160e1f0966c9965be2933ea210af99da3ba696798701186f2078373113c4635ff5995662b770c32207b6f20fa70235ff15953596aacb74790ecb95c91bbc67428ff29c8ff5f2bb64603d309a7daf82c3c5f331cf1c96f10947575786a8051d66b5cd0cc38821fabdf191c6c1c99c3305529a984669d82cd752b334d05a876078f371ab4217b0635783b5e9bef3952a452913e7064d8d753024b598a32988d25922eab8a3ea760265e0cf19ec69fc592bbd6c914d985b8256357a95343f4786dfc81810a1bf61924c3f130bb9eb6096109a1ae724133453b0a47f6d5b3ba4a2047657cf27c68ae72569f402087e766aa798278f478e5cf418bae6786fa47fa3249057bc675e5c39fa2651dea26e3507c460b58eb6480a9d3ccd3f6b32c4a60adc0678f2c12f3d6b1f7d667b9f58ce7b702c1e07bdc293334951099c39904a4a388b5574c75961a189bdb2b78d8c0822d7469ffff36a080bc855cb58a480c04dc3222a350fa3060ab7447209b7907b6a8733e746a9c1687ac6af818597b83acc1e305c824a1c9c0415b2b37ed9c86b83110c09f70d22e98ed0b828d8009aa8652d2602a4a4cb335de05808bb7e24f65fbf9686af57753a9b0aec04c831c573f95c7d5069824a5c19b294ae6efba9a9c586029687b78b2bb3f140cba3bb2a1a6f85512c8d6b3cbdc340aaa9937b14272387bed1d6c33889cf4ab439c6b1a0bc657c64d180fd452156184ce231940a085a86979135ba4804156413a3cc6a4797c9c74af2f40e8ce60ccc509240c17224b9154c2bb46dd7bafda71123d1c8711a7fa98a7a2f69cb8035a82fc87faeab9d0aaec45545becd1b8266b7f7f123a4695ea456545a287053ee37fd1eda7a1b827e60fdac8162d5e923ed63e00bc565504f73e9a7e48c7b68ee6a7ece7620b310dae53805faddd25b0dc545e0522e555666dca3b538b5eaca3798b1afa616f0f04114845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a6a7015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c026b612e6c6f63616c686f7374035820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060400055820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c065820b310dae53805faddd25b0dc545e0522e555666dca3b538b5eaca3798b1afa616071b000001a4ca4e90fa5840fd366d5f1069347bf301cf1588feeb69518bb4c61eea2426f314434a37e596fb4cf3afd346b947075499c63d0fdec5db0f8b01a528b2e17a7816836c9193aa00020001040003004e06f0f1f0f4000a02000a02f0f003307703c3d158a05a3fe431750f7d486ac555500f8bb757adf1a388f4c1c53c6f429a141ac394a193fcee67570bcae7d1c9004040cbbfe6baf2dc967e9a12a156b592c6a37d9d6186375c8da5d7c5d3ce2d83af4a86387c88c2beb16acb8472190583678ceecff67ce6e6c6cfcfcbb94254844d0344c344c0ef54622397b39f2668c0c358d9186102a26da92693e929444633786e0188907756872b328c957dd9b9b886fc2729a07463b23a9abb0696511dc8d35c21e20e6f275d496503524a6e7deb8f8f9856f21c738cbc5e9ecc4f19914136729cf0116d77d34b693141f818a3955a23cba057d207a1c757167cc9b5a0b4903f1223b5c48386628f2e9178a0850dd55a4ba5c4c3411571023b6c08a32823029fcb23a201a736b5d77380796f3596578afb3a0b769fd390c859d65db8c5b26c7419903cc4c8a1ccc053378b23349823cc4e900e39153f8e484384030f675a0d972758a38b9d021bb8ec14c3bd5322dadab256c4a106b2b7aa597d31b4784de57f9de646c9da5b2a541f77f39056350545c78281cb5f7f97ba51f2b0b6107245673ff3b10dd8807d5e414b8bc850c762bdb6193e2d8aa9b0943e20b50c931923c968b6abc0393897989117b806bab9f2d712737c369b7c8226a16d4725b15207c8edd2b2f669b447d5a6ce13300e74a653e3511a1895a5ec173107421689681c7914e0db100d44a4b3eb26fa3c27800ac1dd4a3502421eae937413d5c6da04d0ee805cd24c5e2938b255763dc75b22d10c93588c3e78c116008dabb042012de6cc657532d894cfe7f526f8c497e5915d0438ae70c30d8cd722d79a71e88b38b15b291f13119c1356f584b3e470714b11ac24125e76525e3dd9767206a1714b79b13937d614a3d88433f58290ee404028988a9ccc80525ac985c15d4db1c44f41acb182784649cd1de5ce0ff383a4b0ccc691b57888cc324aba951406259b7c2e51265cea5c819ba7e71718754c1ae5d30b93983018818972fbb3047918032baff6212ddf00261f3773d62593480546d76866255a6050999e66171cc9b85525f47bc24552bac7c55b142658bc0ccd41cd9059015a2258036a7119e87fc133c67a1b4683a4057de7055497414b3c4b45dc7dbcd7b5ae6236ffe254621a5adc583117ab197b9416ddb0b5bfe6aba34a3a5a0ac01ac97c1c2405c373389e2b91d1e5c62daab391a93965057847db09b839322fd910d3486c5edb747922ab9b59297d3c7af9db5e0b26310332c9743b78c03c558b58619067ce74aa9cabb6c0bd90532e847bb7f76a913ba10273005a5cabce838ffca791b313ca5e785e04185fff188855a0abeb51bd0e278daab4bc48a8b1587b6e8f958624088a95c9925143cdb273b24bb18bd7f8c6d1e79e11449bd737507afc33973c7e54eb41cb510cbd29837aac24c4327033ca9d4316b632e2a397a12f04509de69b8dc8402d2e200a07841d60b96e1e33ca4dcc12d2ec49cb448ae9941551023ddd62107551ba840bb631b92b4765c04238521a6c9203a39c2d4b0223f2094dd8a03c89751b0a90a0b758b5950957475b393b05ad52652e62a7b47cad351001051394cca2cb115728b5ba6903b14a39650f3ab365a0f01b20814374a50690005cf0dba2bd83c59b01003681cb34376fed98663af888b181c1d5193833644663b3399505ba5d53b5a6db22f5c14d4f05017ec49233c39f28b50a5371afef128f6b9640e1c052cf4789684c84e6f5c81c8a04139957b051a8a6f29d0c3621583a804bc9920b5680ae4a171e7669367c3fb23f5e5c5df5cad52523f6fd10282d0cddce128c7b35d342435808beeccebbc61a4e5b1cca2b380fa32bbd9e2bb3062b6bfb76a252747e0970715087c5f165780040400a932281ed01a4e7f623a1310e0649e9186670484a50ff256b20c47190c81872e5ee04baa59c377d7a6e1dbc57d749ac089ffab5b0e72202eff8c3c39eeeab0b3034c96f26ac013be6a142ad32be6ece88938520bc3dc4639be85cee59e1df5a4c01f5edac6437672ddacd9a4c98667fac302ca0f084d19964a5ff42a3d99b06478734813441f0104c6de788e0ea3c8f05df1c69044c9a915ec7172242af7c5abd682081a10181590109845826a201270458204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157ca0589ba30100038201a40158204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157c02a20158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902582010b06a7cd287767731a16d3d0984c5184826590f3ff84ff1922264aafba1e849036b622e6c6f63616c686f7374045085d666fd0179a38f5b9b234913682f00041b000001a2fad18de55840b68f9c07bcd5879b4f79a989cdfcf25dd9bd7b6c13af10d4a0cb5ebc6b52d42fb684725f4e21e3a8fdd9884bded37a9bc102a9fd43e683ca657c0c325b3ccc07045906b400010003004e45093042ebf227bc0ed0644ae1f40f22360dd62f65c10a75e9ebd68731137357b6ca6f3158b5bb930262ebfe53a81b57cc2cf244601d5c72cf10724ddb4498910f71e3cb25d9de37165f8fbd80077ef57c5b3af6eef075a44a4ae5af5278b7a62ff18c923a41828c5722b3e853c7ef8252776126be84dabfa3cf62268effbe7890b0d8a323f144d53484bf491fec60b6d22237554f6c42ba661aaccb9a55e9cc4774a41b0d52e72135b402b3e666fa01e247f70afe28f5bb1eac6268148cda14f7e1f0b40dc136f274ff4cf822f61c8670e48746c5477c400a73cd9af6e40874eb9d54bcb243aafa3e1775a4ae6c6fca216d283c914b1e1fbce15c119f48624ae3b4b3fffa3d1ccb428fa32e0d8016b0e08b4bf7e0b7ba53e5f0daf690a4f8dec45779062a78d49eb7f9045959cc91a44cc37036cebbce44370c0a6f39b09cada1155f47964f3c17e5e6a10fe92cf8db3ec2c0f1b0369035ab510f419934e1932473d9b28a3b806aa980802a80ce1968f6b4550770b497465b6bb58c9b904b179f1a146db1d093084a7574692a663b2d3528780c3eb5ad5bc78afd22100601f6240cf322f1fc790ae82f587bcc68b3f515aca772c37ac6e0cd2cf54a44c76ecead7a60a92179415a372b31d1760ead8933fe043ba066da5fd7e82d2d93f52b790fb89d5bd059702d4573d61e8417158524fdb8d6bf16f1f0510b3469d5c427c56e3edf2080b13be075ba9eb004100e47809533313e8659b5e826d0a6533c218196b013c0aae6af5b6462a1acffd11c7efbf156c7a03dcc4fad1191105cf4a0f3c0460a30c7655c8d8d4ef1a45742bc4bd503af984e57ac4607ca197e7433177c31e52e504ec70fc99a1c7287e0462d56b3089d7d2bf27f0647289280ce29931ca1fdb03a1562d47493f04cbec8c09ee6788c490a1806076b74f35e0cd03c904b8f209e0afdeb68e6644a093308bd61d074a0106d21e705330468d48408134c958fdd77b263a0a470fd8b0a938914e4e8261b1f3d9eca7375537235590a7b0f0cacd8848aa36b3630e40835621731f2147e221c8f3dd1841d939c56580b25266e6f4221a0c9125ce78e8c6df5beb6dca32e793b15d5253e6c7fbe0a06ba8a4a07b6df8ed7e902e5e222730e0bd98d29792ca6b44fae49cb97de0169b4b934a2f13f62a84c8b00dbfcb16aae6c40378d061c29d93e3b40f448a682cc39dec5f88b08736b4fbc158b4c781cdc702466bcae7558f6aa6cda2e78afa8844bd5a52061414d7361f5ac561db75c5b5a262430d976805971cedbac531bc29cb583ada8028f56b361d7714c003bd3618e5aaba6fe3ca586ce42359fb26eb850d56d5a59eb014a20d67a38a85369aa30f6c7b8d596ba5d675139a284e1e42cac725b32e1e5a47eb8852051f70c1ab654a488e1d0a0dab1c3dec5f4958aab3ffca340201908a6040fadd51dfecbeacc2fff8c9139bf28b47754f31ddffa7929ff03c872998d44ed8e109b22a7668a75abf18540a932acb02643c5dd58173ba996dab77af831829b98300c05ce56390dd9fbd37d2abe96367e187984a420048346bc59dd5b840f35ff24a1e7a2a08116f100ac827a48ee5b3f5d6f4db15fb2a376612597fedacea4b4964316247def9e90a5314c1a6d30a31ca04540747a6d93d7a3c0a3f3589b7da5148050ae413aa17e878218602949c69a7402c9f670bc101f113e0ec295caa3e948dfe7965104c170298f5c656aa82d6b8575014b8f6028ac080db998a5aa4eedb1c1dcb954b879290b56ec77239db99292f8e8faa6757c84cc613146c3fcbfcd350c774abc5c0fa541a1d75e3acd1357e3bd2c8bcefabf5567af60876682bf69103147db8c4c7d721d55193cd52522a46c5deb6232ff23462c8f320959bfecf43ff2af1a72d70301377e1583eec79fbcd9f5380b14c272a927ba62bb72ce43779eb2e1cd2d5aeac05131b6304f81428d3bce26900fd0fd3c7b5535b932da2a5851b18e1b751d13a0d3811d945904025eee948a237bece76f6edea71621e4d6f96477f8f67d1118048de7a0357dcba5240938dab8879cb8a9bc88029a0f18f1d2ae8a30e0dba48628c03536ccdbf65a07bf74803a6e61de4dd5162c0562552d3b1cd212aa59160876cddecca7204ec3b27e0fc9881f725e6e033c76504dc280f1c9987c033fd3e0d2d14e4ba31e77bdea42f9e7f0dde315bf36b70eef48003cb3bab819c469aa2ca4f222d925d5ee9fd310f9298ecc596c032c41b2c758a977dfbb7434568a213e38684471e1b68139f20e75dd333fd6b8cc8c3a90a4594dd1ff10b534db7289eb528ef40ad0503e721ff7d6dc98769106c83fa0184775f00ac0af545b8978198d5b8d431384ae647731f0b2d4bfc548f6767851f5557d154ea06214aab77a838b2a2c554305591815000100040001004e20f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e7300000000000000013010fdd801ab65943b77b498c618e968ddbec72dd5261a4c91841b3eab6561c56fb65fb9ac86ec7a4db78107de1b212b2c30d9e140f677b4475a72ccc91b388a7b80f3a5d4f824027440d0b8928e8b62afebd8712a3a33d73db97ed9f07e662bc2ef408800030902f0f102000a02f0f0f0f14078a501010280038004a301010201030105a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301567f000251b551b3010144c08b44c83775053ef2219817c692aa8f2912855ca898ab149125e7525ca32d58376b73d861feb086e689aefa780789271552b72ab67a0e8036210c7415543935f2fb7bb7e4c194b972c29a9d4e5ac6fb0482f7b2141836028b7942fa3218c53805ea922d95534ee0561d73ca6dad60a8fedc8e81d2b4ad796593b487e99154afa241ff5527ed1526c016887fd9aec0d72c160050475642f6130fb69420873aa145f9130e4a781729372dca24c990acfcf6b329212c9766c50abccf253750da85cfbdca20e91352365b78c8cc2fcd616db6290b71dbc6a96307b0cc35c015c807e1a87087a28b6b1a29e3ce2a253eb4b0cc41e5c734a916ec588951d01a4a4808ddaa80b1d4836ae30cbb745691228fbb8a45f1c249e3f3bdacd651072bc116e0b02ed8455143522ff05caaf3af24f3873b741ce75c1054b2564d525a7dd17480b6b6263c9e72092adbc43af5630ed89914eca11e8f7192f35c28b485475b7ca30b14024b892fd6ac26313457afb419f79bb80ca733dd8a7b1909895ce620444c9082c8c8f7376b5880797c161463266dd186b3410056cb2481daecc9ab15c8b589590562126a164bc32a28f510c076ac12031621428b4bee62b271d19aecf3a53991c11f50b593492484907ce59b96dcba0f340c827c64a3679444d811096a695697b14fa262bccc486d0a5a3983ac1fdd18a597c6beeb42052df87b1d7a091c543ff0d778e9b27d948188a4819eaf502db3722460c23663f35b5559587934cea2e3ba1c914163d73ecd5308583761de3670b01180f6160e1f0966c9965be2933ea210af99da3ba696798701186f2078373113c4635ff5995662b770c32207b6f20fa70235ff15953596aacb74790ecb95c91bbc67428ff29c8ff5f2bb64603d309a7daf82c3c5f331cf1c96f10947575786a8051d66b5cd0cc38821fabdf191c6c1c99c3305529a984669d82cd752b334d05a876078f371ab4217b0635783b5e9bef3952a452913e7064d8d753024b598a32988d25922eab8a3ea760265e0cf19ec69fc592bbd6c914d985b8256357a95343f4786dfc81810a1bf61924c3f130bb9eb6096109a1ae724133453b0a47f6d5b3ba4a2047657cf27c68ae72569f402087e766aa798278f478e5cf418bae6786fa47fa3249057bc675e5c39fa2651dea26e3507c460b58eb6480a9d3ccd3f6b32c4a60adc0678f2c12f3d6b1f7d667b9f58ce7b702c1e07bdc293334951099c39904a4a388b5574c75961a189bdb2b78d8c0822d7469ffff36a080bc855cb58a480c04dc3222a350fa3060ab7447209b7907b6a8733e746a9c1687ac6af818597b83acc1e305c824a1c9c0415b2b37ed9c86b83110c09f70d22e98ed0b828d8009aa8652d2602a4a4cb335de05808bb7e24f65fbf9686af57753a9b0aec04c831c573f95c7d5069824a5c19b294ae6efba9a9c586029687b78b2bb3f140cba3bb2a1a6f85512c8d6b3cbdc340aaa9937b14272387bed1d6c33889cf4ab439c6b1a0bc657c64d180fd452156184ce231940a085a86979135ba4804156413a3cc6a4797c9c74af2f40e8ce60ccc509240c17224b9154c2bb46dd7bafda71123d1c8711a7fa98a7a2f69cb8035a82fc87faeab9d0aaec45545becd1b8266b7f7f123a4695ea456545a287053ee37fd1eda7a1b827e60fdac8162d5e923ed63e00bc565504f73e9a7e48c7b68ee6a7ece7620b310dae53805faddd25b0dc545e0522e555666dca3b538b5eaca3798b1afa616f0f04114845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a6a7015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c026b612e6c6f63616c686f7374035820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060400055820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c065820b310dae53805faddd25b0dc545e0522e555666dca3b538b5eaca3798b1afa616071b000001a4ca4e90fa5840fd366d5f1069347bf301cf1588feeb69518bb4c61eea2426f314434a37e596fb4cf3afd346b947075499c63d0fdec5db0f8b01a528b2e17a7816836c9193aa00020001040003004e06f0f1f0f4000a02000a02f0f003307703c3d158a05a3fe431750f7d486ac555500f8bb757adf1a388f4c1c53c6f429a141ac394a193fcee67570bcae7d1c9004040cbbfe6baf2dc967e9a12a156b592c6a37d9d6186375c8da5d7c5d3ce2d83af4a86387c88c2beb16acb8472190583678ceecff67ce6e6c6cfcfcbb94254844d03010244c0ef54622397b39f2668c0c358d9186102a26da92693e929444633786e0188907756872b328c957dd9b9b886fc2729a07463b23a9abb0696511dc8d35c21e20e6f275d496503524a6e7deb8f8f9856f21c738cbc5e9ecc4f19914136729cf0116d77d34b693141f818a3955a23cba057d207a1c757167cc9b5a0b4903f1223b5c48386628f2e9178a0850dd55a4ba5c4c3411571023b6c08a32823029fcb23a201a736b5d77380796f3596578afb3a0b769fd390c859d65db8c5b26c7419903cc4c8a1ccc053378b23349823cc4e900e39153f8e484384030f675a0d972758a38b9d021bb8ec14c3bd5322dadab256c4a106b2b7aa597d31b4784de57f9de646c9da5b2a541f77f39056350545c78281cb5f7f97ba51f2b0b6107245673ff3b10dd8807d5e414b8bc850c762bdb6193e2d8aa9b0943e20b50c931923c968b6abc0393897989117b806bab9f2d712737c369b7c8226a16d4725b15207c8edd2b2f669b447d5a6ce13300e74a653e3511a1895a5ec173107421689681c7914e0db100d44a4b3eb26fa3c27800ac1dd4a3502421eae937413d5c6da04d0ee805cd24c5e2938b255763dc75b22d10c93588c3e78c116008dabb042012de6cc657532d894cfe7f526f8c497e5915d0438ae70c30d8cd722d79a71e88b38b15b291f13119c1356f584b3e470714b11ac24125e76525e3dd9767206a1714b79b13937d614a3d88433f58290ee404028988a9ccc80525ac985c15d4db1c44f41acb182784649cd1de5ce0ff383a4b0ccc691b57888cc324aba951406259b7c2e51265cea5c819ba7e71718754c1ae5d30b93983018818972fbb3047918032baff6212ddf00261f3773d62593480546d76866255a6050999e66171cc9b85525f47bc24552bac7c55b142658bc0ccd41cd9059015a2258036a7119e87fc133c67a1b4683a4057de7055497414b3c4b45dc7dbcd7b5ae6236ffe254621a5adc583117ab197b9416ddb0b5bfe6aba34a3a5a0ac01ac97c1c2405c373389e2b91d1e5c62daab391a93965057847db09b839322fd910d3486c5edb747922ab9b59297d3c7af9db5e0b26310332c9743b78c03c558b58619067ce74aa9cabb6c0bd90532e847bb7f76a913ba10273005a5cabce838ffca791b313ca5e785e04185fff188855a0abeb51bd0e278daab4bc48a8b1587b6e8f958624088a95c9925143cdb273b24bb18bd7f8c6d1e79e11449bd737507afc33973c7e54eb41cb510cbd29837aac24c4327033ca9d4316b632e2a397a12f04509de69b8dc8402d2e200a07841d60b96e1e33ca4dcc12d2ec49cb448ae9941551023ddd62107551ba840bb631b92b4765c04238521a6c9203a39c2d4b0223f2094dd8a03c89751b0a90a0b758b5950957475b393b05ad52652e62a7b47cad351001051394cca2cb115728b5ba6903b14a39650f3ab365a0f01b20814374a50690005cf0dba2bd83c59b01003681cb34376fed98663af888b181c1d5193833644663b3399505ba5d53b5a6db22f5c14d4f05017ec49233c39f28b50a5371afef128f6b9640e1c052cf4789684c84e6f5c81c8a04139957b051a8a6f29d0c3621583a804bc9920b5680ae4a171e7669367c3fb23f5e5c5df5cad52523f6fd10282d0cddce128c7b35d342435808beeccebbc61a4e5b1cca2b380fa32bbd9e2bb3062b6bfb76a252747e0970715087c5f165780000010144c07a49a2234b54bef150930ca05442848e6b5211d803177289c75651a22857efd663b2e60a3065038ad23ca04a8d602ba2f5b3cd063c678f675f546b34c291b5be0808ed60cef53712962148bb90cce7472f0493963d30099d8b1efb3a9ca1790cc132263c931556d16e87601ccf0bbb0b43b2cb50150a729a383721b5fb8db3a358c2600100f237f646259d52039e45611bfb6bd3f252e2736ec9e6414d888ff509b4ba2630dc85cea59834034a1b59a951eb77c0bac1214e977a02d20e1581a240d50550bb2b0767469436905452be6f845756531b10a09c63e5b5b6d96ad5b79585a0c74195ca3cb790b2c87eade35bb6057bce717a159145033cc363987b25267b0aa167e9d790332b5d8f529d876114beb1c3fb577604b7a158fa5d97930df2132612b9ad8dbc0be7c4ba88f6196db2645de5330ce6c7962168e3a8c975d5142be55b074526350364dd877f239a3e6e321c0f6623a9986780e434f5b1aa0122c24725220d9783b2e703fbc38256d4b218b9ce7f729073a775f5d5bbf3a85c31940b550a7e9c2c61b2809191d262d2c069e81239595a522fc04d0276341ab870bc9148b9c3463e221690c84d98e1673da004dd8b7c4d8101efea6640812504e752a18a4be1ac2e9d021606070bf5395c8901764f87332f4805fda6be42416bcdd82e857799c45b171ccc7e121ba4f6bc2b67ebc2fba7b1a51677d1f317f77cc00ee47e5448c5f7220c2f6593c526705b78329de348359aadd7347e5bcc77d365bd00da31f3f20a25d1535b0050df0a4704ea090a94615ed8c7de096b3a0409f6422cd96b6d23512d353291d5191192d6974f1626a36b220f2bc62388beb09698bffa8684b414a9e46cb62618fee07f16d30fcd8585562884b578c792843c90753e2889134856aaac260c1fe452004d3086cb147aa94e5d9321be830b10eca375cc45dfea4682f12befd4345d8402f0454219303fce490d36593660fa60c9ca926fbb80229975b13537d75466215a3b4184267b9946611c353fc7b4114535d1e99d0783850f784b972a7111d101aacbc94e22297f095cc04a0ab473a32e0138c6919eda044e81274257f2080bc8b7df1a0d68007e162ca2511646a156894bd6a9f75762d31c508cac54e21a752a5001971367509055d47407d5e82c2058bf3b91137c0b301dc62c5d4bb78fd8ac05541fe8258c3b95c643c58cb2b8472279a795d3cd0c22303c888c68b7b624e85413dc56a16ab91fd683e746c24da9724e4b9497dba6c22aa1c7f7a4e3b4b147e049ebe59fe49883b1f94c427544a0b847aae01add008b146b4a5fe986624693b8873337c05ff8d85b8f597b0db8b590d58949baa1bf03ae603c2c5cd68a65c6777910bedc2ac636e41457f20df5f3472aeb68bd554af28bca3cb6c117f90712d33b6c1867e5998fccf4b0f5849b41018c1b0b2158a8aff3476f117cbac53a09cf83685273cd1f324570c293d0e3979ce56597491afe1b71d3468b5438b957475270559203957a9887254110289b43a9f9847caf20868f86209f2a4e2d95710c2902c911a07f031ba91946db62be186b74987b8cc1ec9f61d78087646f2b845c4b115854016aff5a120d640660a08c15d54a7ecfd0fb4b32956bdad18fa68cce85e32b0d1e3f7208b477b443ee6b4b5523068bfb6309169cc434d90ddcfb837842aef9a6e0bfbd8fc627339bd805ee525858201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6071b000001a4ca4de60f584015a8467fcffb7069bb8b8b23863b6ff131a158012becbc795b33158c44be233bb2b97b9ad58ddb6a6a9895468c3830d1e607e34ea7721bb257cc50bfa33d9202020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e1beaccfafd00ad754586d3b21ece579a0c7ac727b1a0f40fb471e5f2008ca33209f2aaa494e4c883e5ff2d9229f5a38c4d86f64402656764549cceb64aee40a000444c244c027c68032c3ac4bac4ef8e432b4136622158bf95c774e85c7021a8ecff0124525b6221534bbdba626b6996b06c8acd285a73cc60bb5bf7c56c51fd257ac6423bcbb27212aa81250b09477584f722005d0972217adea02038557c52a7670b0d77071454802c24baf6769c6912312392c6839689368103a2b8595737334eb6a8fcabd9658a168c76b4e07bdf496769d51cfa7932629600555c8369bf4a8eb558ebd5547d9488997f68b5f5783394609275c23b904c91f72a29bfb566d289221e2439015757fa2a9dae78a95b16f0972a1aa384c922b8da35c8da9b373fe21b3a4b627c36a30fc90879841855ecaa3c9a753b726a9080814896051bbe5a50f29b0525351d668908813a3a678b28cf514d24268df196f1ca16a3e9730c696a56f8c036d1b6a9adc3eb2dc9264960ae974232213c0557484d0c3743978cee70a0c76c4001f038bb5400d31b51b7110b847179febe223a4c64b243bcc1ca93fcf3985ba7c8d0abc4548280df7c3cb00e78bb99369469360aa625c15056226bbbdd5fa4cd699ab5b9901b1f53f4814311f468e3093876464a528f421c1618278fb68786a823e7a4af1e16b3ce0670099845cb3a707ca755b8c0010bba4e02c35c4bb384932bb4459878b70973a436ef5519344a47876fbc8dc1c1cfec4023f403ccbda4aa2b0a299f542a9186f455c72bb430119f5579c7395aa60c261087b26c00e6e0624e6c98ed4a722073605fa3508501cb6bb291f6010c88eba79e259592376522c68529606c534448626f8708be17589ba66d1c7b6c9cc27cb1191bcb97fd3d26afdb945a980303b69b929dc3920417acc295dce11c84b42cd7007114d5cbfdf843c0733c323c02c4d7588e16728bcfba012c2c442b90c5065be45c428ec65c2a1794d03a55204a1510044bbcdba6c76c8958964b3e871ad5d3aba444c930d305bc83953e92a38006d124c47b88fabb6d9f23dd90bb602e27246c76a97c76dff80060c580b8cd4bf920712ae286cd216542de98519107d0234ba2cc1916612bb565377f3d051fb2140852182efb31632649b6d5846aac490796489b9511f4cb4b93862aaf816634025b51aa5afeec46cec1bbc4de356c980698bb7cb51e3299ed297282b37efabb33a7c7319972057337c1953742fda05d6492f9efc0a884a5db663537fb005472373d35b845fc730a46c1b72b98f6b51255729c3475139c90b6e53c45a92b505675ca34634778fcaa1103b8175c57726666567992518a293bbe00b80266cf6171a19993a744347b962b9c40285f0469b077449c1eb6265f694578847b17163f2d8a4ca1c8309cba94b955918945559a44b7dc590e65a0ee12b9c3d1685a17408343234a3da2cbb9c729aa1711c697d4ba64ecfbb5fcd5a63fe940d8b37ce41733262d126a5c5561f398e3dfb05958c87f14b7dc7b6a12454181bc3461e4c16ef65288ba01d46b188a52035c9d7b9eb12b599e1a9ea2132e137b8c07006f9e741992750f2d309f8d485d080a5651ab4bb823744b6c17733a0681615b51c0453c6474c6b3fb720a37851ae1d3132a02b3b21d99f9f3155ccf06fb9891692503f5f1262f2b10b0f3c4512e31063db61b986ad7400306d0ac1a64b2cf7b0794c57c6080400aae0b6e7523a298deb0013e559cb8fb2d61380a9d955c883c1ff3e87ad7613951f77a95e999c1904a031a1e9f5476382b16bee8c710e543034c96f26ac013be6a142ad32be6ece88938520bc3dc4639be85cee59e1df5a4c01f5edac6437672ddacd9a4c98667fac000000004040c66888d77bfe438eb54d3a473bb18e8c4b73db5ea707f3f21daf2750b540561e73e83a5f489773fa69bf0a975ecdddded1abb44421e7ab11005e3de9aaaefe0e0681a501582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570258207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79036b622e6c6f63616c686f73740458200d807bd114921b67041123b65aa39c39e1061172d0e3172287f65f8f5fc4c1970558201681e98561a730b9db541e1d02f026dc2007fa6fb6602e8291ac0d5b2f2a2140071b000001a2fad23914', '\x00', NULL, 0);
INSERT INTO posthouse_92c61bf1_shard1.items VALUES (6, 1, '\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 'a.localhost', 1, 'a.localhost', 1799504410914, NULL, NULL, NULL, '\x0001000220f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e730000000000000001012ea201f5205828150c97e8261767291b54df043a28f2ef487aa02a82f8cb908e6f79f2c9d6697ef3cd6a0cf6b928741c707ffc74cfb587d441ff934712556bf2140e35f0455f2f5a27cf8651415436f87b2b29de5907e0c23649edce635b3972b58d884aba2fe4a354cce7e30fa7d5ba9908b0232aa1fc6455df580373b979713df49f97bbd9ca37484cb680c16553a2eea7cb9104ccadc829a8584b9f234298aa587a623f6858ddd629b02b982cfa471f93b1e1c7ebd04af7e3bca5b358e9c57d37408ae99f0fa0278a1a1f725bae114b681e773712f5168121dc26dcc0308eae851fbdc48a8fc6b8927aae0c6d5ea43fbdd202b4ce6534fe40183d59577e9eb0523f9c15ea510573b28eb058237ae3f0f255bf40644a9865784a34e840d6c0bc976c03ef701f8e7a5be90d10a524aa12e48834db557faba97d776c01c183fdc381c91d7e81214de7b919240a63e096c6afb1161f3e4378f21ebe6ff6bd6c587367a9ab666d54219cd07085c5776f7913f035dc7c3b86049f0617ecd72f566133d5596566c1abb28b2f9de53899b9efc18be95dd810e65a1377a4ff7aac737e5ff9', '\x51b9fd0c220741a4750162c49dd76a9dea2314f63ee7979c7ac30f574c140247cea7c800ee48607d900d65cf6898df9bf1b9f4d037f47a90', NULL, 0);
INSERT INTO posthouse_92c61bf1_shard1.items VALUES (7, 1, '\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 'a.localhost', 1, 'a.localhost', 1799504410918, NULL, NULL, NULL, '\x0001000220f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e7300000000000000010103a101f41c9dd1eb4dc43516358fb2f75679dec1c8ad56889c5659b71e396c53b04154cf3745053d5c61d5e9fbbafe28dd76159a6c3e6e49dae8eff038e8d37adc16daf2d76e8ae518a49ec57ce1199eaabb0bf20cb20d25701203dfc6cf52990a3aace8d10d8b8e3ad2b45680b7b1a800a4b1157004f1435a46c9f9ec150d9d6c39aefec546c3647f0e34e3297a27f83cc159f7ba62f552dd57c1f1ea5c10755bc5db3766c2eff8520bff9e4d1c62a8788bbc37875cd05b10707c3c6689d8d4ae46f880cd66c4684a9f00e0cf0773f372e021600b3db23ece1be5fbd039a19917ab7f7594dc5558f3567f98c73b68cf8919988fd0cfc3ca7a57154d4e337e731f29313fbb901f68f0f8aeb605d6f3a7ee4dd596c86e000ceeb70eb0b861eaffb61e5ea3d351b64b72a0b4fb2bcdc1c8979c208f89ba6dfe55e872b68f345b683772cd4a8c9a80d252dc5953ceaaf30fec17307674afb8355a589367987847bfa260b35d56c1bc61fdc1ef4a6e5455417756a65f494609', '\xc2bf940137b0741ce51094e0e025883fe9bf3f5e2991c0c242df3f7c6f4296992efa62eb2b1611256a773ebc4c7bf4816a5dd8b589db4741', NULL, 0);


--
-- Data for Name: journal; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: key_files; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: key_packages; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: lanes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: lease; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.lease VALUES (1, 'b.localhost', 39, 'active', 0, '', '-infinity');


--
-- Data for Name: listings; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: mailbag_usage; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: mailbags; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: mailbags_left; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: mailbox; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.mailbox VALUES (1, 12, 2);
INSERT INTO posthouse_92c61bf1_shard1.mailbox VALUES (1, 13, 3);
INSERT INTO posthouse_92c61bf1_shard1.mailbox VALUES (1, 14, 4);
INSERT INTO posthouse_92c61bf1_shard1.mailbox VALUES (1, 15, 5);
INSERT INTO posthouse_92c61bf1_shard1.mailbox VALUES (1, 16, 6);
INSERT INTO posthouse_92c61bf1_shard1.mailbox VALUES (1, 17, 7);


--
-- Data for Name: manifest_evidence; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: manifests; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: mark_key; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: media_quotas; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: members; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 'b.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', '\xa9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c', '\xa598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706', 'a.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 'b.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 'b.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard1.members VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', '\xa9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c', '\xa598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706', 'a.localhost', 1, NULL);


--
-- Data for Name: moves; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: next_names; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: node_settings; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: nodes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: notices; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: notices_read; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: open_ends; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: outbox; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: owner; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.owner VALUES (1, 'b.localhost', '', 1, 0, 1799504410924, 1, 2);


--
-- Data for Name: parcels; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: peer_rules; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: people; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: person_words; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: pins; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: refusals; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: refused_blobs; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: reports; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: restores; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: rooms; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.rooms VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 2, 78, '\xa501020281582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d038004a301010202030205a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301', NULL, 1, 0, 0);
INSERT INTO posthouse_92c61bf1_shard1.rooms VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'a.localhost', 2, 78, '\xa501010280038004a301010201030105a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301', NULL, 1, 0, 0);
INSERT INTO posthouse_92c61bf1_shard1.rooms VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 'a.localhost', 1, 78, '\xa501010280038004a301010201030105a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301', NULL, 1, 0, 0);


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: shard_lanes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: shards; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: silences; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: slot_outbox; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: slots; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (1, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'b.localhost', 2, '\x86d1b9fa01fdac0bdcfd44ff038761a9', 2, 1, 1799504372328, 1, '\x9a66baae9a9e9119da8cb6bc1f0be8f2f55ca67974d8296d56934037f4c44cc66e691c7953d5b0126ebc6c3f33dad06f1f6d4a2100b3e71bbb86d584ec8800ac41c4b2cbca8a6cce56964452f54377e040421e82946e4647bd76b7112178af994ae88c8a0ce961be374a26771203f6a031efccd28902af731661bf222a6df0615c1eac38fb17acb570980ef9c6c65f8978f1f22acc8e110dd3e1bec45fd18a5611c6cb6e55af235360c0b7900e30d9830aee0a9ab2d25a15ab865bf2089b041f2de1be32af909efaa19502e4b8e2eb1b4ec2c5260ff2ce503eebf518f8b6f5d4c59a9135e9fa09e4cd1d7051a3b38f7253f1015aefbc0e010bda6f4dc8b2a641f80c0ca3115360a56c09f7c2f29434210ca683d2997152d111498864d2efa1b1dcf10c742b5838853a4f90b6305b322bb12cbc9ff9c68343bff9fb35d22db7a42c607dfd865fc5540d9dfcc40285deeb7aa0351a5950a8e972e49d07e37fbfb63ebd0eff993495f28d03ca538d066d2c36bc2e13597518a433a46615425cbb809cbcb0bea164e45bd8ecf3d6b38cdc3512a9ceba8a0a145d4248ace1e154f3395e1e81e5868fb7ea03801e0bdcde3ae9125272d7d42334abf152164568d7ad381c8a1bb611b8d8f487317c613daa2e7497428627f93b31faf6cf801d986f5b6007418976cc5385d6b83b85463383d81d9b0a73a34212db1ebf16030721c459f8', 1799504372328);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (2, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 1, '\x060f2b4d3bd62816abb8dd6fec06b59b', 2, 1, 1799504377536, NULL, '\x8e25a2d42443285e3d844cc66e0b928256a0add72ecaf6ec60cb0509bfaa49c4e9c9a31663d2884a9ad3e959bd9986ab2e01584946aa7a4924366d2355c34a69c7eebf2a3042c21e040f44a34e05c0b9944e704b1abfaecbf257714655f95bdc825a64f885a1f85c79218fc7ecdf4709f5dad02680cb2cdf8cd9be9fe91a04016559329f2d89c5feb941e5985e12a9f4f7f2f0d0b314205aed4d398571e1c7aeb0ed28406dc3093d2a1b13d0196beaa59b688f9324daa9f8842c6475f09a3845aecbd4bd9976264f074467e4f1d304212592a55390172e3fb38b606887881bf64d3b2affd1df149e845397853acc7944fe6187c031235bfe6c72dce91988e0de229ea7147c9f1811cd4c744b6560f714972f3f8c7abc6c599e2289e113ce0f98e20bbf33916321ab3ad4399154bce34c3499d361381d81902749423210c5afd82ba3c3f01d8bd2d07105a966c5f97f35f32214396dcca4b1bf29dacc1ca03f8e3cbdc0ac5df1ed35576ec30caad663ac283a758e21171749d2a8de3621ce9223002dfb1dd59804d206a191152e3ca30b5d52ae63c9a2cb29fa2593d91981e76590f885f1848f2ea2cbda205150e8ec395fb59e782cedaece7780168dfd287cfbec9b0a2aa42a7bffb2c73c6dd72981e196c32ae955ea6ef98aff158b151486025a3aac345a0e7eec0bfdc6e4a3e508e8bb23275312a5096fb724a214021a804e', 1799504377536);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (3, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 1, '\x0df8d38a04d986f39b24b760f2f55de3', 4, 1, 1799504378095, NULL, '\x6fd6088f0297cb9c00eb930ee7b813f5d1200c57a52e991bb309c7db00a4ff23b9897f1fdfcac08e6d7746436e5e32f04dd7ec008b3d6705b052687af01dbd6c5a6f4f775cb84bf99dfb8babf274f610f47e2116574eb892fa014310a5643a9ba11e987d226c6ea0fb93ce4de8f91d85c982479bb9e808fe1f674a190d7b4b80b28516cc79fbfca744ceffce988cc4965fed9909e9596d378a8168eadcf80856852ad0d080c166213acd83a42dcd44c43248a21800c98e5a4c0450477bb8ce27f9d05a6dcda70b34a38c63fa94eb3df8d62c1953a2e4064a777e3b6350cc07218f97bc95dba7552fa21024e6065d3027a3a8dd085eb745fafe09c5e83b5ba99960dbc0659d25e1fc76f241dca1ab4b0ac574d96920751af1d7b8f11cf951572244115623f9773910eb31dd381139917aee91ced9f528c1188f18ab92cda4ac7f6cefb2e42faebf07bc35c613c881ba03835988717c78201eea3b672d3740cb39a2b82559ec78fb1e1c42db518ba23550c15daa0cc84e37058c4b854ac9e6ee75265981e42b37c5d607a89204cdde147168feb1ce1a686a794e1413a75e0866f59f46b40ec9da7af864ac582537dc2cb61f37ff76fb399e91331db9467f3bd628e97ceeea2fda5bdee1c1b9a3f7de63ca74b151b0aed0bd4627abcad7c51ba89bcca37c419e389f6af7e94485c69d2921ef5bd24cf555828fefedacd69706ca64', 1799504378095);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (4, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'b.localhost', 1, '\xdd50b9b06cf01e0ae5e6a004ba2de848', 4, 1, 1799504378515, 1, '\xf806d364b2b5e363cd3f5df863b8680fe2f27596b4a626119ced18b74ecb64362832d3e33bc0101ee5b91b0ac717e4d60bb09193ed36dd6adad77971c2eac99df68c3a713fa65610795571a2162714ad3203cfd8d8940eb068fa25b9b4644e28bb4c608cf4946400c5894928c7a83bfcafba5136b1d7ddb2c55093ce82cd84051f7443e8c541c478b105722fb21dd41aa329593f76c61067604825dc54fa6b80e15ffea87c7e7c83595c8fa3d01f86b70c0d172b27959724a0cc5251df4ba3f4d9e134f608d8e66e2a33667391609216278c89e12c23a8f2a1c993e587dd19a81bbe779ac90a0e897130742ab91521cd6db564c916118ed0775c321d1c1053233c03bf3b9f459061f156fcbbc958cdaaa2c3ae4290edb511b3dceab00b4ab8cdabe9b8be61df49bbf9fbf25e9d1c8b5261a5d1ec9795677fc5c500581d7a81b390a4323dadbb005f76e48fa155a16e98fbe907c999e0c2e42d32d1f436c0ec534dff5e0b16809b0e9e2f71d9fda8848b64d02aec2dd2596ed4f2348f1ad486d5eb7d088d79d0d6815c7e8c0bc15d120704994ba238c12417eff0fbcc7dc600fef7edf509087fdda68cd774e6c7fc73b0ed74e4abd19357cfe4634f72a67d8877f2bc4e3d8271d0c5f6e5f573e73a2b7dcba3c601f11be019583163f7f9c086658effacd429b5326af128f895c8433d02342512b91e35ecb36237ff0de1afeed3', 1799504378515);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (5, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'b.localhost', 1, '\xc35d48f3bffba286532b9884b82c53fe', 3, 1, 1799504379867, 1, '\xce6d4115cb145ec483bb0f6753df6efcb880a0ccf308a603ffe1b4c2d656a925a470ba9cb8b01c2d43c7f69610f32fa7e009507084d5392f54bc15e94732b253b03507025d4406cfb454ee85b3cbce01760e8ce03f1c2a56fb0498c28bf9b9292776cdd761e47b6c4e1d3a340fd8107919866f08893c0193f6ee67d3987b0334584f9dc053e77025f5f15eca796e454413c39f3a8a9af3e3181c9baae6a8fd68e32ba7f61c7cdb332dd5d588fb6d88ac2389f93c7925158d354f55aecd2d3159fc270c04cd9aacd232b85eddb40d05e0227c66ad6cd7d4d31741a2f096462797c125a3f58e40327f805ddd441a4228e455be81d174c01987d7b1ad35724ef8b17ed4bdad684da40e1589073d737265e7ca25d6486f1ba0c74c67acc179e6a837a38ca3e243a68838fedd630c099b835f433c2fdaced01ef9c901cb2141cba646b9bbc6232c49087831b7724a4e0d2094a9cb78bfcd843f1384172ff4070e391484ab72e985ac792f7cea5835ba1d57184c9faad40ce263068549866fc7f1540c2b2870b5f6a1350081d2c26595e853cc47823d3fd06a8e96bbda7ce4da4926511fc4485df9beaac6945a7a59c3401b92d8a3fe17fe64abbb0c99d95fa944f8c3dd478c148b1db3a85d200771ab41d570cdef91edc46bae82b0b217e2f751562134b66f425d233264f2639e2973bd0d31bf3266431718f9f6682af61b7e96b28f', 1799504379867);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (6, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'a.localhost', 1, '\x44d27e5f7aef19f7ff4d0ab833ba6f47', 4, 2, 1799504382568, NULL, '\xb742f3d553d3c51e846fe8b2068ab079ab347f390829127595a743b786c127d29e611922fc63c70068d69ec879001732277a3472a1a50751bc47a0b720e41fb00724f9f99f5dc62dc242a0c9a94ee6625bdde98b334835df12587307769a2e78db73c762b5bedda7dfc4c47e880f31ab3c422fbcb2b4a29ca194b39eeee8a0a6f90ac5e0563db6edd51a48512e12099801c01a9e68a473122a69b8e8f7d13a57db380b7dfe0baf52b133e3b7583c1652bf8bdaafbe68997f109277f89ce12f4198a3ccd3353b81b0cd94f19b15048ad43d33273b81239e8aebc0930d7430f8f555e87a47830dd96393eb3f0848f793a9d710a9e424ebd81ee7bd8a36923d6c93308aeea13c8196f563bd0d0c63649ec1d4065a91af5446d1046ca3208665d137cfa66c0de8af4c967dc53ead50869aeb26e44949fb2cd09642a47f362e5ad8b5bc4af5a91892d5e8fbbf2c61ab8cbe412ab3b45db8b0b9d78c2fc966a3fb268f85f04fab62acd79935a36d0f99114fc66898bf5b8ab46c51af94e6f803b33e948bdeabfe0b6bc718cb43619a3b766640e144c4cff7fbe07e55e0c2746519ed2546e0eea5b4cb8fda6545392494b55782cdd6c9f8052800914d75ca6bd2c478ca4e8511de99f3351a4be6e76f11c882e8e15595899d84e2cb597b2d208be9d17ad1d2c2c3d2a9817e3b11215447a331b1cb980e395e603e91cbdbd66b0ad4ae9c', 1799504382568);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (11, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'a.localhost', 2, '\xe8259330fef60a88b1ae5f7742e0a040', 3, 2, 1799504404761, NULL, '\xe1c1d442c76f59703ddf702bcd4d749a79f4527c7a64de7eb3454e43a9b3578276f10b9e37cab3f8f4cd58ad922aa3fa2f16b039eaf12837556c941bdfaef1c79ef5793d7c0ba15fb864da4b13193eedd3d60ee212a5ee8a34ecac2bbeac90eaaa2ded027b362dd104f032c272b357fc32f44a2b4ab3471754590a5bb8f28e75629061fd96642200b35d662864d56bb894cf7b50a35555f4a78556e61b99443e00ff2ffa5577c6ebf930094c6c9ea5e4626a60ad6823c88a55e0ee689c6125c728493df39c2099873c16d61163841429f9c73581340c91db1f31c8c1c02e16b4ed838b13bbe9815baec203c53c91c1ad217b03c2957bc9cb7877f501e5095fe44f721d75a15ddd2ae99d5dcd84240c344d99a98d054f0574eaf515ff17673ef4ba7c3e62184e24160e02d17ba8b26eae43de204ba120ca8a555fe2b30bf339e01b38af4123c3991826225660a08d8e450f0e0ed446efce95882fa58066a621b14404a29a66b284e8c301953756857b7a0365564e3771067625763beee3b7a4ca76f4ee8bd7fc249b0514a258f7a74640cdb3b81c4f61f5a4cf566852af7c384d53f1652978931895d96b5b559ba388f6af8cc5072a2e16cbd282a563b0e3f6515126dd2e30c92338445e30bc2dc90d3d74b4f677aa7f61ddde0f834cfc0d741391a8976fa61b569c568b714f47b9ad32b9f3cf8af4d109a4a8f71b4f8da1cb36', 1799504404761);
INSERT INTO posthouse_92c61bf1_shard1.slots VALUES (12, '\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 'a.localhost', 2, '\xfe5771241c0607781bc16fe3fc2cf4d0', 1, 1, 1799504410924, NULL, '\x545968bfcab9268d48a1326ec99af78abd4c37b3ea8bbbf370ab2597b95771a9362bbb6cfe140960622aed89d6ed309bb6b5a8309fc888f1f2cce222a924711eb1088153821c3978d6d87a386ecae9685332daa44a8019aa4d0289a420ecfada1ef2a5cf8dee8ff3f27ad6276023cbdec13eb57361a9405ccc8fdf7de183a59298fe765654968eed8500dfe86a284f255375c1325e39cca236602cd2cf7eb5a21d6b8db4aef77fac44b24d24f9031a810f9f8367f84a14574fadcbbe578de820460c3b242e8817276441debb8b69ec32e0cb15b093b3484368fe3335b79a5b8d8429ab901855c1bd587b36261ada29c65943cfe5d22678ee19a72a6b6d694e165e2e207f8f9235d8b12bc79a0931ca94194a09b0f567b86cac48e7566046c6f9786e87ce9771da575a48f007f1d1204c537ee0af091401afedc39750a75568465a6b8201c7bab7cea052c34cdcbd7ad3ce3d61e5789f727dd2812def14d1783a90f33550b3c621d67cf97111b41815ef3ddc4dfd1d7e42885152c7d07ccf076b677b5ce33c88fa7379095914d7dbdf11d83dbe317cb6975e7b450227dd5dbd50c1c46679139d784dfe99a2168bea964cfef14f4f946d69defdb10cc0392a6a3b734bd6b94fd8fa7121abba26696c1c267c48c6f130c3054106772e3dc619fc7ff4fed8e333bc2eebbe1c43931db143e6ac90baf262eff707f59d7d00364328f5', 1799504410924);


--
-- Data for Name: snapshots; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: submit_windows; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.submit_windows VALUES (1, 3, '\x0162a26fcce68b88cba7155b1abcf0a0f78dd2ff42d07089');


--
-- Data for Name: suspensions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: team_members; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: teams; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: tickets; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: unused_shards; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: upkeep; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard1.upkeep VALUES (1, NULL, NULL, NULL, 0);


--
-- Data for Name: wake_key; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: wakes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: welcomes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: withheld; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: words; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard1; Owner: -
--



--
-- Data for Name: accounts; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.accounts VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', 0, 1799504381292, 0);


--
-- Data for Name: activity; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: admin_tokens; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: admissions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: aliases; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: aside; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: audit; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: blob_leases; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: blob_totals; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.blob_totals VALUES (0, 0, 0);
INSERT INTO posthouse_92c61bf1_shard2.blob_totals VALUES (1, 0, 0);


--
-- Data for Name: blob_usage; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: blobs; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: blocks; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: claims; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: code_key; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: code_prefixes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: codes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: commits; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: cursors; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: deletions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: device_state; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.device_state VALUES (2, '\x4a3e577a844dc1bcdeead1436521ca4f', 4, 6, 5, 0);


--
-- Data for Name: devices; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.devices VALUES (2, '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff', 1, 0, NULL, 0, NULL);


--
-- Data for Name: digest_keys; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: digest_shards; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: events; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: evidence; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: exclusions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: forks; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: former_names; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: group_infos; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: identities; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: invites; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: items; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.items VALUES (1, 4, '\x0000000000000000000000000000000000000000000000000000000000000000', 'b.localhost', 0, 'b.localhost', 1799504386552, NULL, NULL, NULL, '\x8206a3015820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e026b622e6c6f63616c686f73740301', NULL, NULL, 0);


--
-- Data for Name: journal; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: key_files; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: key_packages; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: lanes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: lease; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.lease VALUES (1, 'b.localhost', 39, 'active', 0, '', '-infinity');


--
-- Data for Name: listings; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: mailbag_usage; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: mailbags; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: mailbags_left; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: mailbox; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.mailbox VALUES (2, 5, 1);


--
-- Data for Name: manifest_evidence; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: manifests; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: mark_key; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: media_quotas; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: members; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.members VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard2.members VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff', 'b.localhost', 0, NULL);
INSERT INTO posthouse_92c61bf1_shard2.members VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO posthouse_92c61bf1_shard2.members VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff', 'b.localhost', 0, NULL);


--
-- Data for Name: moves; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.moves VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', 'a.localhost', 1799504386552);


--
-- Data for Name: next_names; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: node_settings; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: nodes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: notices; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: notices_read; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: open_ends; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: outbox; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: owner; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.owner VALUES (1, 'b.localhost', '', 1, 0, 1799504410924, 2, 2);


--
-- Data for Name: parcels; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: peer_rules; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: people; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: person_words; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: pins; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: refusals; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: refused_blobs; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: reports; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: restores; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: rooms; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.rooms VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', 'b.localhost', 1, 78, '\xa5010202815820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e038004a301010202030205a301a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850281a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850301', NULL, 1, 0, 0);
INSERT INTO posthouse_92c61bf1_shard2.rooms VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 'b.localhost', 1, 78, '\xa501010280038004a301010201030105a301a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850281a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850301', NULL, 1, 0, 0);


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: shard_lanes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: shards; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: silences; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: slot_outbox; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: slots; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.slots VALUES (7, '\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 'b.localhost', 2, '\xc323eb492211d907cfa13674497700a1', 2, 1, 1799504383259, 2, '\xb3922c29cc844d63ebabab96663e2fb0873b5694543b8724d81b98cc5d58635863b809b85c430776ed05b1edabf69206247a742b7d01ce68eafc4ccef3b5d5df8370b7365828207e8e094b46ea014a6222ed568aa72f42ad82bc16dfcca65837647a53be9896971b631dae166631a31c96a5fd74cf0eba0dd62a96a894f67fef75bc11c3ceda21236e4fe7a5607c4192908bc16cedb22f48ccac79a9b23c8ef65c1d4bfa96ef86ce643921696bd0b11646acbd360a85dd5fd88d3c35ac91c0f9a015ad58fa5dff63a0b7ac89c450c0fc9f316bef3a94c43f7dce206d19dca0ee7299c7635c40cafb1325cedd7329d4c550c7ea7b7e680d43856852a1f702cf2d47a5b1894e391194ccf7891cf962c945a0ecc8930e1add2ba21578be1971c36e515eb4ab3bf4da7bf48a9a4d0b75cf74cd4e048315c7c1af71aa09e871e4c41035dd9ca52cdbb105ede4d9e4ac2078d0520c69a7d55c44da21befc8cc6fcea83f1dd9d16edca10fae6399b5f944001f0583a5bc1bd99d6852f710f2f9bd4953388ff2e51ab2cb7f97ea7fc4c42a860cfcb196d974f3018cb34e293ae9dbe8a59eea7f9f9933c433a705cf2e98858072842af335f658e58d78df84469c5b54c3e5caa1d3024133177e9f846b9b25fa2d4712d8823fcd833385c99c96ff6a979236875bc2c1d414184ea2e959775a4084feed34b3be14055cba2b46fe09dfcc1be', 1799504383259);
INSERT INTO posthouse_92c61bf1_shard2.slots VALUES (8, '\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 'a.localhost', 2, '\x3981bbcf7572abc295f2869b156e3b20', 2, 1, 1799504384239, NULL, '\x40fc571fb13a2b2b893df2da7215a0e229f2482143edbf8857fcfa709d5a5fdce88effc12787c736812c8c04a4709a5d0a52f2d25b8b68b049cb21adf3acb5cbfbd3289e18e8b62753f205bcf0165a280c87f43fd1a1426c04e9ac3242a6dd3be80969531b52e1a0f5d3ed43cdc7b49aaaa633e2bb971e0f295d36a01309c6a42887c33fb72e632c1b124f373a7f4d1510bc2a42961b79da2449c9183061f65f0ee4b1b897a133e3531cb7be3dc5ff3ee67ab1cb0aafa46454c7762b1efe4ce8b98ed7bb85d23b640387d5c5af0458a3f84954b1917c7bfdd7b57fa8e768146a008993e54e12511fb1b76f50bdca20447d5a023c23233bd39e1dbdede897f8576e728c2743ce1e9784f1ccf661b4c7e0c177d166951a5bb2ee25416d0675957b446f8c464729da541fa6bed96db9830c2c97eefa0ca46ee43ac3d4d0606d571f49b7db2876a2b1fa7f35aa568c31eaeeea3a0d7f23e60a39f6328f9a298a6cfd34beb2fbb43b5d03ae65afe2f4bd9c207bec9dc4aa8c0654e87019f574b25592619ebe36becefc6d205f0017096c260af2eec295d3607088c96661baa436c60f6883363db30d9c3d700edfc056bf96ae562a4d2050eaba45d6890be3f3a46f8e00c637fe23d12eed8fae4a1b1542d3de6b8d65bb9bea4ec2955036ed08fe1e532767cca0cab86cff12bfed7d181b1642d46244273aed9d01df0c3d214c9bd03d', 1799504384239);
INSERT INTO posthouse_92c61bf1_shard2.slots VALUES (9, '\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 'a.localhost', 1, '\x4447629b93ebf92fcad0fba545aaa3df', 2, 1, 1799504384492, NULL, '\x556a5cbca6a6bfefbfc661eb5e1e5ff18a6885a0ef51d5af6a32cbdffd584a7664ebda9eb5b0e77ff5592a61b2f5ea774584f937dc20fffbd98e90e092d6e346d756b1f21a7c58126833fbc77e3f67ffd4009832288ad58b0b118a85470a8bf8f63c5316a2e1fc754bfdd99cc0d7a8c8b8a7f01948b89b946398b9a2b219213244163ef6afe52209aa3fe678cbc6131a140cd8a86843d88bb609f99d0e3df42883bc26c95c710eea571fd270450203a59170355d2d3080c1bd44cca481bb482a28078db55ace46f061db3f41d4b009907262f92cbb52e30b02d8740a87fa62ae106426ad7b0b207c7115f9954cdb6119ac90b79483e67324f21adcee5e3b9205070629294f07f73719fc02cbfc3cd1c027a478f40f517b12d9c34717d9b1374875000586de6fa076e82612d6e9970e2a2625d991ef40e6b6ca7e39a30e1e63e8a31773a07dece870f4201004226fd33025b75c3c153056478dafefd7a76135f25835736683c10946ee302ca161f595407188e9fca11a28dfe4be3157f86f0a68b5bb327287387d7b791e7305efbb3d3922e1f1f2df15ec1046ae4957670b0915d3bdba758f4b74abd966c5c067079549093b206d97865c4cf8aab46df346a16328dfb29b1f583d5e3d1a54b05a2afa4cd3a9c38342e106c5d44ed06c1bb9b1611a2d5977aa09cf9db6218575616ce987f2bdbe0b57df17a41a1f5a5fedeaf328', 1799504384492);
INSERT INTO posthouse_92c61bf1_shard2.slots VALUES (10, '\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', 'a.localhost', 1, '\xf3ae178441cb2cec540a52931f44e0cf', 1, 1, 1799504387539, NULL, '\x45d36aed423b8eed22d14e1aa07d55a6ac040e23735f43bfc34f21000a359216b1b802cde4efbbab39c46017310711bcdbf9eb60ea490891295c25fdb07a7b5d8897aae596bf195daf194ffea423af3df74f5c27195761a4ac894e7c93774c143a801447cd85966dc0f07fd726d8f11fadc202cdf6ad0df56099e1b1a9ca9e049013857dfa9d9b7d1f63af6430e4fe76dfc0726422dc603af41844d3bbfd8f3fc4cc1e8813ec518f26d690c3aedb4381a818418a4ed2144da12dc094ca959908de7fc2bfa135a2ed7fec6c1d9dbf974f51393367ad8387ac92074bcb5e14383797439e7deb461e98b68faa944764fe5ceae940c6c35421e80c002b8c5162c4cc6c8381d472f0d86cdd136d1c0ae610d1f1d4de63a0608ac5256dbc6077e96272ea8b54fb094441f0723fd3a7696281b30250276a341a0955a20f7f84277367b7f5bb1b98f81ce1c3eb393b416660b5d1c409b6517b52e8c9a3549a560ffaa968ccb74a511754217a40c8a88f897102fcb6ab1cb6ded03dfe594b8c44e8917ef65a23968ccb540f3580c7d380b4ff0e346df5e38cf2db03df3e623bfa99f751a52fd7376a0330a58f76a716a1d571a0ad26b75c67cbdf16abb7ddd448a4288fc29d5d64a26229f991745bfc6fcadbe3136403e401938414c18f2e0fe96f090f5f137dfff38719b2e560805b90199d5c319b1331cce6c9827ff8425aa7dc2d0017', 1799504387539);


--
-- Data for Name: snapshots; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: submit_windows; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.submit_windows VALUES (2, 4, '\x6e9a16fe184d6af53db27488bd8a9bdce17470261730ff03e57f3ef372cf5558');


--
-- Data for Name: suspensions; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: team_members; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: teams; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: tickets; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: unused_shards; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: upkeep; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--

INSERT INTO posthouse_92c61bf1_shard2.upkeep VALUES (1, NULL, NULL, NULL, 0);


--
-- Data for Name: wake_key; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: wakes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: welcomes; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: withheld; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: words; Type: TABLE DATA; Schema: posthouse_92c61bf1_shard2; Owner: -
--



--
-- Data for Name: accounts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.accounts VALUES ('\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', 0, 1799504367082, 0);
INSERT INTO public.accounts VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\x07e264b095ee2bbc6937440389fb1961112961e778697d8062c08f02d41f8751', 1, 1799504381292, 2);


--
-- Data for Name: activity; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.activity VALUES ('\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', 20827);
INSERT INTO public.activity VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', 20827);


--
-- Data for Name: admin_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: admissions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: aliases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.aliases VALUES ('carol', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x845826a20127045820028e0ee8fefa94683a06c6cd08c3230f9977d636fc9ebad273552fad1d02aaefa058bda20158af845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a05841a301716361726f6c40622e6c6f63616c686f737402582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57031b000001a2fad18de558405244a46937c82ff0d6d335427efaf95fb440941767c70dcea2e3ba741bc59f7db5bd648f39a5ad99d50b4fc9a3eea7141a208140236d0ec13e9afb9001294106021b000001a2fad18dea584049a382b5eb8b0ee7c18b95ce493fb65f547683803ce4fde6deea241be1ffdf137b27a24e2d4cc93ef10b3718ac75ef97ed59559f9994c5afd250f64c14672a01');
INSERT INTO public.aliases VALUES ('dora', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\x845826a20127045820028e0ee8fefa94683a06c6cd08c3230f9977d636fc9ebad273552fad1d02aaefa058bca20158ae845826a20127045820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ffa05840a30170646f726140622e6c6f63616c686f7374025820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e031b000001a2fad1c56858404fbc29224e72d9eba054d31f8bef4ea68267ca234b72db0508fab2eb35e489629e5dd3662077823bbc18003e98d83d169d4188830332a592c20da6b70f3de006021b000001a2fad1c56c584030c7a1ccbabb79f1be14537a15afde37e0a332fc3615c3283a0c28cd6201fc4991bd08ee6effd40750ad9ec16b990842aa3711fad1ed9f30ce9917445f003a0c');


--
-- Data for Name: aside; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: audit; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: blob_leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.blob_leases VALUES ('\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x6eb959d2dc4f9164115b3107cb0c2f0030bde71957707e5b8f487aa002533520', 30768, 2114864379886);


--
-- Data for Name: blob_totals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.blob_totals VALUES (0, 1, 30768);
INSERT INTO public.blob_totals VALUES (1, 0, 0);


--
-- Data for Name: blob_usage; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.blob_usage VALUES ('\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', 30768);


--
-- Data for Name: blobs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.blobs VALUES (1, '\x6eb959d2dc4f9164115b3107cb0c2f0030bde71957707e5b8f487aa002533520', '\xf5a975282f66b96eab5d371366f534f76cf06537d92e2d4b4c4b2448966c8de2', 30720, 30768, 2114864379886, '\x6eb959d2dc4f9164115b3107cb0c2f0030bde71957707e5b8f487aa002533520');


--
-- Data for Name: blocks; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: claims; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.claims VALUES ('\x60796513fdedca843e26c3ce0f70ad627f933da01f2db23857ff5bb44149e4c6', 1799504368175, '\x81a40158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902590b71000100050001004e44c029e7775361566701a8726a62abc89ef23326a86bc3e3b4b4a8c22718c465cbc4449b40369ad640603bbae460532ca6cdb8b6bda6d2b225527c17212c8209a25c622de4128e865cb29fbbc9d0f1c5547a8855940a45d9307fc342a2e032dfe24a2f705cbe394bc6d55c5b331f2d0b3c51063b408b852454becfa4afdcd0b91cb401378415396a1470c53aeb8a51cd13b1c8401e1fb450c071232e504b9606a001002c5899341a1b3aaac357fca33f81008ec0ac6c6b7cb1d0835ce8035e5921998dd4523ac97169c14764a8c383509a9ba8b24729b2434630ca986f22677e7b2a4b865b1bfc082599e93fbb49a138b73773b70fa4982fab9c0102c154c5183bc0b46ea5401dedb42b9d101aaf3b86abd988a29c2d7025cb9b3133e861860d9b1dd99779135a2fc606aac45563280a821ed450d25919d0d3b249f61510d131fa758bd90229a236b77221adc8cca2d0db5067cab440a53877578a2346b1b533a5382c617219284fa62de6c582995220f8d530f3831eae8acad22b3813e242ab253e58b796666206b998b6e05046c780aa756a8d27fa7ac34556f6e25006a6355ae69e687821d7d030950103465461c7c7be14532aeddccfb6110b8668bbeab4b289134ed590455cd05da5d0890c31aae239947ec118b73c7421f41f8cd1420448407f06cf4cca4149bc2976085efc0462d2290a85d78230c937aa1b31d88969e60b3d081a6f87d52d3ed88be86136531922c5f895b2e3c85343649037a05d61a8e9d7a83985c56c88bc23b35edde0288ee0c1090ca4253ca83708651c8919c1f8a41d00c783438290026985062b20456aa694872550961f08515ea090ce5b6ecdd749f910ca6d66773d96192d0811e336cc9e282cbe954c6e3a8c4804890a8240b932ce0e68a2e16b77824b3ff462685edbb93bc34e95e593d5564536961299774c2be95de3f2c9dce63d97179fea3387376c5edca4ae027219c3883323ec42cfdb212153091f457fea570356a157ff3910e94410f841408c7c84fc13b1c263793babc2d0ba500a5191dcdbcd99487ca86c4d28d62a0343b9f60c65a0e86d21231c93431ab0e14394e236aa62893bc60b38954d3f0a45adb926c20a4da7eb9f2f3091ef9501cb7c1b6e658638170206b6a074211250f921e858c058b1800d4503d5b653933c68bce77dbb51760905a1ffea863614c8c3409577c0b9a327477ec26641b7ca916cc99f5b87bfbc2d1dd424be7442e1fa9cba3b8a2557273c8b441e559a6f69cc072238e8998f89610082f9279cda925fe08d7d6bb622520c29d6a2184299bfd803c6779e69a34ed9501a857018723125b3e60b4b266448db5ba562abef47bbb55a6f28f236aa6aaf479556b7550aeeb4b82404971e767fc2173175026b0717993dc96ea2e1264901977df42f4ac73d5ad836ead40374779b47f70daa8c5cc846ca42204bb692a4b63ba1f8d81f44b20cdd11029f7894221778eae81654f90463f96a85b36a00e3719bd9317a5427a81054849834bfe86f40486c62a841e3c9bf8ff31cab4326ac93bfc0bb3654968c5c854801a6c00b3920709038b44796b39667f2f6c9b2688ba6206eb4481af09171ec8325a27c2d622b9e29e7ae7b0e9dd2cffab17efba4c02998b9657009e0e32d972f2f4e1dc6128ab99fc8be603fa632a88483de9ddbcf02f3c141ea08a56e764daeab97294a1a305c7cc96444c06c7392480ba25d48c75643c1c0c64c3f633b66d9b3c1ac6f22763c8db17de538a79fcbac7fa44ed6c614ac80849935b2cc70cc0beaace821b85619cdcd972e8c65615a9aa81e5419adda9ea93723efecbd857c650e376bfca5c3d68ba60792a93112b6c8c91bcadba05b502a3deba1e782ab7ea45a879aadcaec95b12976a5f88d65c820c44776609ab1b091605876cf33056d5442bc0a3561db591164723e6c16449a489d36eb1dedd72012776c05cc95c2a23782dc5bdad3072df05dccfc52a2496cd80991331b5f0207725b554dcf521f0c46475c17882b714596f98a8e26496b17abf173b7ea775e7713543e7792fb1470272b9b717155e4e60f19dba6600870fcba78d8eb439d2a9885918956ca7a239371162204be18cfc18721ca1868bba28555a09f3a920ccaac57a52262a4b865dd387782b6be1211b03663136425444671a11d030060a44c48080d99abcabb9967297c05def568ad825c1f67c1c2a99d386b4ac39898c3d839f3f00f2abbbbd7b40aaae59ed891760fba0f965085f3c177626ccdad4662f704ba27c5ce4c89bdc1594b2beb88d974b0d212a34c69a7915011fc7a67e5a641904166fcca1363c3ae63d4581571bfbd491d82a23b75ec91e9d7130021713f117bf3533de1b082e23798b415be1d5715c9042a34c858e3d0ab5023c26bb3bba8b47693e1af548a4ed4701cc6b589d3c65dec47a31adc0543d54213e133d02b5842978e25e5278c766cfb7a6ff1642f205b760b028918dc33d3c6b9b881669bc1b668f53961139a21ca9fa0d58fb6b46bfe7b55a912943e1204f2184de9a7779025b78be989fd2632711a241282a9d392787963556de38bab66b83a8096ae163231f182a096544d77c501da05602a325c2089f82282eca81d39422e79d14c5db54d6c196430330dca7694bd08a5dc60a1a8468057277d548b4185f41863e001a05c95562c8e8e65704a549252b45d38f66cd2da86ee12acc27372f13911d8a39174a624e578c378a045f39bc7b0b019412675083401664b60c742990bc354f1c4b7b182c33302983884666227b044487beff4a60df43729b7036142695d25914cdc357068af8c995af29cb352c1a33a03bfa83b353c53a6ffdb76dd19c986828a1770b6a5c8a085a34bfab7ce57748bb311b8cce851b902ca5797c42d19bb54c452384b784a69419ce8cb675c9d33b6a895435e20a0c1b14346846842a3ab43f31751b8a38539050e5f646dd52c5ba957807030275706a4689cbf3abb7258e4c179b3ae42c5ce9f4818b17149e94c44a166811e006916d84f8e905f65f08c4779157ea4b67292675fe58773039f9813649ca523b2c85391c57cc88ca8737c229d0266754b8c0e3b0db5f5b28f24447d2ca816385afcb82683f517fc74677a5867b92ac3ec356e651b25fc4cc193fc027cca9530dc0a44700c851b0a23779e6d249102465d04dca9a93bc6e3e931cf8071162b740b938e0d657c0fe94adde956dec93b0f047cfde40d73069d37b01d2adac6aec63ab558062f9470aa9956343c77e4523cf49a53f00b699180884cb4658356307e394fa1c22449ab687069cd78b50207a382913c2b3d5b415dba6f35a44f7c847aea283b1543ca95cac66b97c913134a5b44b76e7a883f79c28b697f5b38cebe13e0f3245250a2c2ac5f6b8891851dc13c0c0fb433323a6df597e2a15c290f44deda1f6b202976bd08490c99fe11c4a882e26882c2fe9051d367c99b06cd3cc2ba5e66b78ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202976bd08490c99fe11c4a882e26882c2fe9051d367c99b06cd3cc2ba5e66b78e071b000001a4ca4de60f584099b70202a1c2ba9ea12a44c6f3976322be1da7f672003f976f5ddd0ab7788f3ae77ecedb8923746d893797f6775599bd6d8521fe635ad7c31c06fdab8db7ba05020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040f0f5ff70aa0532d613121b3445c023c22092aa71c0778259b649fc7dce01f7704e9c48f470b33356a1e98d94522c6ed93a253fe549701d6ef55dea125114380a004040036daa600c9637c8b4bd873bcc9a22bfdc8212c387657fc73bda6d49e4309ec23bb7e894bcaa4bb9a56f2f55cf9a576adcd23e7d5c5d1c05a3eb2dbed069190c035820265086a9678830eb3f682f0e4f4001a4cdbf77214bbe671ac7b308d1708f1b9404f4');
INSERT INTO public.claims VALUES ('\x9818df4e9c1677ba77ba7f57e53ab3266e8bcad718af4f7ac728b33512ca16f3', 1799504371344, '\x81a40158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902590b71000100050001004e44c0026b0088a29845a49549f816f3b131c1016dabaab667120a71c924cf71565b040e543c5cb996b15fb414565b8022082601b09f1d67bb15d2b5fee2447fb930fb8b2a9c0b92be5cb6b082a1218252edc9adac5a8ef3960266d90386529de7512c02cc5aa6399ea0b067af7bb6c0dbc42cfac9d857c944742c073206a1a1727f199ee2f61218c32291ebbb2621b06aa08a14354c153b3a07414a98c24ba80c42347995f747c3f4e5bc0e61b5ecb84c4aa9c8926c4b491b6f4af17d78c711c7a0ac31186c8cb609e55050ef731e4d94c78a6282daec87017c5033986465c5c290cc8c23f46f7ad835253aa229c087d232c232c210cd852a3dfbaf7eecafa9072838d8b670c51c1e0c6a55923791318d83f286fd3c583cc122ec527dbc31b5063402ba6878eb07ac2bd4886f10a87ceab80cc7c440d46d186379cbeb20199a28b3344043529f5006a539b160be2141a3a68bea4959115093abaa4ad6b84fa3360deff95dddd7975a47cf59f49762dabb39f75befd1b302067309d788c3107e0e53c3d6293ac40a4d49c4a294f10b5fb3bd96e11e51e81b7e947ba297745321ba9d5a390b54b233c9927dc94b22a92a8152cda7b35ae9346a424b9a461c16cf83cb82fc0dff507821046eeb0799701273708c1f8c62c1db8a5a9c65305bb6678443556fe7cdafea675632ca9479ace3d3109a62b3f37440cff834630c53b7841ec2cb06ab257eba10ae899467a9a99042036c1466bf8053cff5422e6ceb4f022487df959f02680a70531a8ddc0929413bc9009ea91912e6f4177c62c90ef69011805133b9800bf0c2cab066c9cc03595765dca07a65a1522721998a106a5cd658378392fde4160f484fc3e3a4bdc4cbbc4b8ab5e6702db0ce9c877119c37de2e9c9201821ecf87630682b0cd512ecda45804662e50a13c3514b1e28c4d1a22e2716b8a7560032bb316495162085899afc33d49945534c23c100d0cf265d550992f16ab3bed284ea7a9a05750e4244b21f80629cf730428427161bb7600a41d0ca3aaad4722c4a2ece2a5fa57bc841a969eed321cb9a3e8c9c238fe2032828c3c3744c9fe1b20f51a7f65662b23525fc7946aeb98f982183a2320a73c086d24bcee8d60ca143c1ead331cbb87537f599b7135eb7094f4ac1bcb763ca2ce46e437472aa28540ffa273485c81798762bc19856a85a31a27dfd9067d2c16990e74bcacb4a4528834aa2aa7016af6d723c2b44acd6f92057971673f57f24686ff0150120f579643bb06909a2837b3d1950ada31707f0c468e7c86cdea26421860c14d763268b0b47060f73727310aa81b6129272e2c614d64229d39a2bc22dfd89cb90314a7fe02cc0f51c903c1183b1c962dc954beb584feb52c02a56ddab9200586ec33a172c55597f422d8c997a1cc71a99d46b5d5866067a8c0ea0625e380f82a56eefc75d4e640273ac5bf3cc8a0d80700ec77ac23639c8968633abb508533dcf56058b8b94af841863dc204d9918128a44744a8e8e1c6d659682e6fba5493260f64060a3f3439b77a15ba675aee77bc73527f225b83cd89b05d9b213283f1385ca579198ddcc1fe0356c75640c148c534170a6ce073af5dc82e2412f54933279843a1ac984682e80e97c90227c06d175228027be928931541af226ecc51c26f7e1c347072b44e386cb338ad12f30ae3e7a21a276e9527e24ca4a4378c1b48187c52944c0c5b250df39ab52db6af7780536e09d7173a0ebe2a4f8043fbf53861a9b5b43825e3e1a178fc0473f55902774aa5d960b0a1acd780bc76cd811b2f84bfb8695eba5bc8934992993afd373753aa7c49cf15695413bf7147de55cada632c803d38cb4a40faa42abba4055344a52cce89ccc52ae98199fe95546a0024df579b25a537c01db3260441d9b22bbc326b1875aa90ca50c79a4238e809e62b02f8989596838495b438eca940fa9400feb0853a9f64565251402167f3ff72b1b73171d49cef0f71d26f2a31af7a93037aabcc1769972468398c78a478b8b143ba1f6b414aa5b09352551d97184446a10a7a7415cafb1f315c2eb386bb2b2af7c2a967338690c526849b60147639da2c3239bb02dcb16d3a6196c33a820183f7431c87f99bcdd007feadabbaf83c265b1ac50167940c6856abb24b5e81d3b3067d0d625edb9c67b8b35b77547780a51ea4b7018496e9d444a3378c6230485274129a08561c8187c44897ea9c5c058c0a15f1341c26461f355486661006f14b2432abd320097d14319af2371e8b12ad92161d4442374b2370b83c0621061e4d199d372a4ef657096d4158330cefef07fafd95bc78408ba83adfda648dd8289a7346a6c56beb18558e2b3b07b778a55c5af3b283f7562c64ac527dfe72a70a4ac151734f120a2692a5685b8c707e773834b2da1a5670bca23e4161935eb72bc2786d9a2474e543c73fc4442d4c5d01329155c0b59c581f8b78bdc9931aa26c87e9547c6d196c604837d4136683866e843bf0c93b4f7e1a06e693e88bbc20c1489e01119d34446348ccc99f44123687a412810affb85c5d418db716857314a67e7071d7bb12944be66967511214427c44ddcf92020990254eb0c9bd04da35637cef7a7b009525074a00eca0d509b895bf7a776f1ce28b1a0b474af45670ee46309fd257aad20c1b8b6898d78cb6a90c3e8361b53bb002f933cd820234986381fe2cb1c3989113b126253741cba12b253b34e6a8dfbd0c963e92b84da2b657a7ab8577489db56c9a2263747c2706773d975273414c74611b3e2707adfa0ae3bcba3f34ab338294251452cbf69ac09fc5d886a08ba9cbddadb47da9c0ee1687f5472168024a28cb3cb23b25ceb07038c078c3c5c550b74a269551ab102ccd76861dd64c540b1ad7d609335294646e90c5e0aba15eb5279e280fe53a16f3b321f4baa443325d8c55e74844aa7405263ac73fabb1255431d6b7bce09a67563b1046a98255c6ab4ce425232e79c46aa802c9c9af56a470d72b30e4ac1868cb5f5a776f7a64d2d17806dc2082f3c6ef2305ba28a4390ebccf9d396dad0842853707caa2a707a94df154de4d408da39c3998a906373431d3a8242a0a737cc3ad7a7c19183bfe34951f33a3171a24cb9a73721cbac76f6bd2d045e81087c8597c877e44c8bbca077711586948a53f9ca45602bab915bde4092f04b6ff2568c4a429a58e9b1dfc855fb015973633739618ead2265aafa15f89ab6211077a78a1c15dc529dc404088c9685cbc10dfaa4867b2677706bed5163de57210532260cab0a0d15663de600f3228bfeb13ce840cd99a379b734ac4287ab4b0055e685c28a765903698685e68cdf3c88008f99cb11e84b8557635a1df57ef0a5fcba6d8c132e5ee0150364c23cee8cdceac55902ffaaa5bd8ff8771d4620406e859feead6faa14336c7e621ea770102820628e95b7954fe5bba518e94343562448ddf98f1425f12488838d4940de806c10f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820628e95b7954fe5bba518e94343562448ddf98f1425f12488838d4940de806c10071b000001a4ca4de60f58400828c7da8d3f26d13d55d2f2598c4422622d2846014b0c91cd85452af670303b19680660ecfbfde3ac6fb14a0580754a71a76bcf686dbdf0c8c98cdf37b3a30e020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040400ac26ab39edec13b18da36aa2dfff4b5d9f758cd2b7b5c78b24ab4840e54662ef08cfae4dcbe705f6ea70415feb0c7ecd4045bb6830227b209919122a1d99b0d004040ac4297b88e6a1a63fc37f75f8d1dfa40b7f1af5d8a0d2cbb501d7ae7b60d33513013c1f3f34f35088584bdfc69910a2c8a6360cef401cbc5e5b2fd652151c207035820a5bab38255ccc8a16a76332de7d4bd5674e58636c98de23e3db94ce6aac57d4504f4');
INSERT INTO public.claims VALUES ('\xb70e19a76ca6aeb93d8d05fec5141ebd0acf0e517b470bbc6221caa4f1953b5f', 1799504410863, '\x81a40158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902590b71000100050001004e44c0a07319c504311642c479e880c211c82d26b9bae669e83726c0b796e1e26db7559f263985e75a2152c5a34ef1459dd8a8d8232ef63949291a6a8c2c772d7aa649036f0795055116716ca020d2a1bb7829942dc3a01bd92234a14da561895755582aa97994e28ad5146a612338d411127d85a86403003c189ae710bd795b495bd037700219b0631037789d82b21390459eab617ae3ca648609153d48b6ae6590073620bfc9a830eba3eca155eea7492db677c841aa87569a5d91997003aef39994d4f26585d9ab8a72ce68e69e0e115c359396c7d395d5eabe911a195064afe261c0ab531c3c61b054268a0bc701802b9a6c4b9c9ba18b43060a4311256daa981eb42300f0a3e4a668360c1ad838ae78bb0330d59227f218cf178ddc36454ff53b893a06ba048f030716cd938edabb22b3e03456d18a9795b56bfc85931209288c486d9904d25c07ae28471b790c3aa994bfa47b9d00ad6f73667fdb93eeb5908f1bab1ce131462c7b919818e1f1623ccbbfdf5c0403f6c2bc4441fbe28a005681e6525265952b7955603beb772993510e02cceb980662f31a1bd8ab5b0a9c79a53e744906f3e2ca0fbc65250888576065c598a8eec75378f31e47aa323d675669116f05969276b5903a3b4ac8eb02a66c84b161cbeb14290a819a99a4bd6fcc4248920be1577f967b157d38c7b93bbc0ed06b8f6c0a58454526ba084ffc507b98a1fd5b94fa71211d1144ca72032fc54198623db2638442cb743fc6713fa07755cb6108e54eb6260247ea7e1e0c2628ea7c78995274f14d9ea2bd3184ac46625404c4973e55301f3b5402b352ebb270d80725401b65e66a9b7da1b8e2f1becd99472c182ac88060110c9487a34865e56d5d4c451f075c51570630b5194ac7914d034dd1f1c6e7328f2628363cba908450b0d1920fed689c3263bb935a2f5f72058680562ca381ce501b11f1afdd32c1adeb7be7c2ba86b8260cf31c6b6028629351724642f16c1fdd1261bcd9766c80329e61b5a2aa173c163c97425c066270b05812690788eae8813d26b66a7a502153547c1bc529703bc2b552d5291622e732c7f34bd256a9451a610c4ba2936b5955d346dac0662b209e098a307a0b308f777240e47ece4ac76dda1efe9a213820c7da26201a34041929b1a6f8b69ed3ced5e54ff00a583aa80a022ba9148471eeaa455af92a4c2ccda3259bc99c1351848061accdef98be1fbca0846599bea281ed36835d334f03da2b7755cf5070a934a3a3c1c4bbb5f227428878206822bef701c197839fbc692ff055be73a538f1bca15bcc14431a00fbb35c0397d0019af159316c169e1b382ad80139302247d2689257e51106443668f37018f7c69a65634a60ce480290004a551098c11dba9b34189e3d9c7ae3602ff4114cdbcbce68c83b505371df1a787d47584ed84ea5949f0ab00c1e343daec905cd4b598d9b7897babbdd7789570c04a91b33c971c82713524e15079b67686ac30d2937636b19a73009630e69987eacc5ca910dfe084fd7771d7d67a75335032d735bd3a98c46456073ca174cc9029123a9381312576820e502a7ae2451682a735a4b99a767aba60c7eea807ce2f852a096a2f7f9a5956b6777a9772235c01c0313cf6b3713b40f824efe09d7801f91f80f053b9018606bc68891f385d16df679fc52eb29a95fd48ae7d6e1803c373f6d35f354ae4b0bbb7944c07a49a2234b54bef150930ca05442848e6b5211d803177289c75651a22857efd663b2e60a3065038ad23ca04a8d602ba2f5b3cd063c678f675f546b34c291b5be0808ed60cef53712962148bb90cce7472f0493963d30099d8b1efb3a9ca1790cc132263c931556d16e87601ccf0bbb0b43b2cb50150a729a383721b5fb8db3a358c2600100f237f646259d52039e45611bfb6bd3f252e2736ec9e6414d888ff509b4ba2630dc85cea59834034a1b59a951eb77c0bac1214e977a02d20e1581a240d50550bb2b0767469436905452be6f845756531b10a09c63e5b5b6d96ad5b79585a0c74195ca3cb790b2c87eade35bb6057bce717a159145033cc363987b25267b0aa167e9d790332b5d8f529d876114beb1c3fb577604b7a158fa5d97930df2132612b9ad8dbc0be7c4ba88f6196db2645de5330ce6c7962168e3a8c975d5142be55b074526350364dd877f239a3e6e321c0f6623a9986780e434f5b1aa0122c24725220d9783b2e703fbc38256d4b218b9ce7f729073a775f5d5bbf3a85c31940b550a7e9c2c61b2809191d262d2c069e81239595a522fc04d0276341ab870bc9148b9c3463e221690c84d98e1673da004dd8b7c4d8101efea6640812504e752a18a4be1ac2e9d021606070bf5395c8901764f87332f4805fda6be42416bcdd82e857799c45b171ccc7e121ba4f6bc2b67ebc2fba7b1a51677d1f317f77cc00ee47e5448c5f7220c2f6593c526705b78329de348359aadd7347e5bcc77d365bd00da31f3f20a25d1535b0050df0a4704ea090a94615ed8c7de096b3a0409f6422cd96b6d23512d353291d5191192d6974f1626a36b220f2bc62388beb09698bffa8684b414a9e46cb62618fee07f16d30fcd8585562884b578c792843c90753e2889134856aaac260c1fe452004d3086cb147aa94e5d9321be830b10eca375cc45dfea4682f12befd4345d8402f0454219303fce490d36593660fa60c9ca926fbb80229975b13537d75466215a3b4184267b9946611c353fc7b4114535d1e99d0783850f784b972a7111d101aacbc94e22297f095cc04a0ab473a32e0138c6919eda044e81274257f2080bc8b7df1a0d68007e162ca2511646a156894bd6a9f75762d31c508cac54e21a752a5001971367509055d47407d5e82c2058bf3b91137c0b301dc62c5d4bb78fd8ac05541fe8258c3b95c643c58cb2b8472279a795d3cd0c22303c888c68b7b624e85413dc56a16ab91fd683e746c24da9724e4b9497dba6c22aa1c7f7a4e3b4b147e049ebe59fe49883b1f94c427544a0b847aae01add008b146b4a5fe986624693b8873337c05ff8d85b8f597b0db8b590d58949baa1bf03ae603c2c5cd68a65c6777910bedc2ac636e41457f20df5f3472aeb68bd554af28bca3cb6c117f90712d33b6c1867e5998fccf4b0f5849b41018c1b0b2158a8aff3476f117cbac53a09cf83685273cd1f324570c293d0e3979ce56597491afe1b71d3468b5438b957475270559203957a9887254110289b43a9f9847caf20868f86209f2a4e2d95710c2902c911a07f031ba91946db62be186b74987b8cc1ec9f61d78087646f2b845c4b115854016aff5a120d640660a08c15d54a7ecfd0fb4b32956bdad18fa68cce85e32b0d1e3f7208b477b443ee6b4b5523068bfb6309169cc434d90ddcfb837842aef9a6e0bfbd8fc627339bd805ee525858201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6071b000001a4ca4de60f584015a8467fcffb7069bb8b8b23863b6ff131a158012becbc795b33158c44be233bb2b97b9ad58ddb6a6a9895468c3830d1e607e34ea7721bb257cc50bfa33d9202020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e1beaccfafd00ad754586d3b21ece579a0c7ac727b1a0f40fb471e5f2008ca33209f2aaa494e4c883e5ff2d9229f5a38c4d86f64402656764549cceb64aee40a0040407438c382751e81ee06f267a84846b397e7a90c4a7b862b6f55b6b62f58f55f4d0f9589b782da0c7db8807ddcb93bc79d66c47d6bd34a328c564f46fc5f1b98050358201681e98561a730b9db541e1d02f026dc2007fa6fb6602e8291ac0d5b2f2a214004f4');


--
-- Data for Name: code_key; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: code_prefixes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: codes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: commits; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.commits VALUES (1, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 0, '\x3d0f06d4496b3f8fac45ac694c61545bf821f6bd1a1ab8c8ec102b40894fcbd6', 1799504368239, '\xa30158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a601582097e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e020003000458203d0f06d4496b3f8fac45ac694c61545bf821f6bd1a1ab8c8ec102b40894fcbd60501201b000001a2fad1925358401b87c328f34071d86d06c184490a503d2f08db027e75b3538b86c7c8c7faf6aac25fb3655bfff9dec5b3be5aed8a8e5f1a9662eba7e8cc453583d5a48dfd1c0f02591795000100012097e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e0000000000000000010000000000034b700100010001004e44c029e7775361566701a8726a62abc89ef23326a86bc3e3b4b4a8c22718c465cbc4449b40369ad640603bbae460532ca6cdb8b6bda6d2b225527c17212c8209a25c622de4128e865cb29fbbc9d0f1c5547a8855940a45d9307fc342a2e032dfe24a2f705cbe394bc6d55c5b331f2d0b3c51063b408b852454becfa4afdcd0b91cb401378415396a1470c53aeb8a51cd13b1c8401e1fb450c071232e504b9606a001002c5899341a1b3aaac357fca33f81008ec0ac6c6b7cb1d0835ce8035e5921998dd4523ac97169c14764a8c383509a9ba8b24729b2434630ca986f22677e7b2a4b865b1bfc082599e93fbb49a138b73773b70fa4982fab9c0102c154c5183bc0b46ea5401dedb42b9d101aaf3b86abd988a29c2d7025cb9b3133e861860d9b1dd99779135a2fc606aac45563280a821ed450d25919d0d3b249f61510d131fa758bd90229a236b77221adc8cca2d0db5067cab440a53877578a2346b1b533a5382c617219284fa62de6c582995220f8d530f3831eae8acad22b3813e242ab253e58b796666206b998b6e05046c780aa756a8d27fa7ac34556f6e25006a6355ae69e687821d7d030950103465461c7c7be14532aeddccfb6110b8668bbeab4b289134ed590455cd05da5d0890c31aae239947ec118b73c7421f41f8cd1420448407f06cf4cca4149bc2976085efc0462d2290a85d78230c937aa1b31d88969e60b3d081a6f87d52d3ed88be86136531922c5f895b2e3c85343649037a05d61a8e9d7a83985c56c88bc23b35edde0288ee0c1090ca4253ca83708651c8919c1f8a41d00c783438290026985062b20456aa694872550961f08515ea090ce5b6ecdd749f910ca6d66773d96192d0811e336cc9e282cbe954c6e3a8c4804890a8240b932ce0e68a2e16b77824b3ff462685edbb93bc34e95e593d5564536961299774c2be95de3f2c9dce63d97179fea3387376c5edca4ae027219c3883323ec42cfdb212153091f457fea570356a157ff3910e94410f841408c7c84fc13b1c263793babc2d0ba500a5191dcdbcd99487ca86c4d28d62a0343b9f60c65a0e86d21231c93431ab0e14394e236aa62893bc60b38954d3f0a45adb926c20a4da7eb9f2f3091ef9501cb7c1b6e658638170206b6a074211250f921e858c058b1800d4503d5b653933c68bce77dbb51760905a1ffea863614c8c3409577c0b9a327477ec26641b7ca916cc99f5b87bfbc2d1dd424be7442e1fa9cba3b8a2557273c8b441e559a6f69cc072238e8998f89610082f9279cda925fe08d7d6bb622520c29d6a2184299bfd803c6779e69a34ed9501a857018723125b3e60b4b266448db5ba562abef47bbb55a6f28f236aa6aaf479556b7550aeeb4b82404971e767fc2173175026b0717993dc96ea2e1264901977df42f4ac73d5ad836ead40374779b47f70daa8c5cc846ca42204bb692a4b63ba1f8d81f44b20cdd11029f7894221778eae81654f90463f96a85b36a00e3719bd9317a5427a81054849834bfe86f40486c62a841e3c9bf8ff31cab4326ac93bfc0bb3654968c5c854801a6c00b3920709038b44796b39667f2f6c9b2688ba6206eb4481af09171ec8325a27c2d622b9e29e7ae7b0e9dd2cffab17efba4c02998b9657009e0e32d972f2f4e1dc6128ab99fc8be603fa632a88483de9ddbcf02f3c141ea08a56e764daeab97294a1a305c7cc96444c06c7392480ba25d48c75643c1c0c64c3f633b66d9b3c1ac6f22763c8db17de538a79fcbac7fa44ed6c614ac80849935b2cc70cc0beaace821b85619cdcd972e8c65615a9aa81e5419adda9ea93723efecbd857c650e376bfca5c3d68ba60792a93112b6c8c91bcadba05b502a3deba1e782ab7ea45a879aadcaec95b12976a5f88d65c820c44776609ab1b091605876cf33056d5442bc0a3561db591164723e6c16449a489d36eb1dedd72012776c05cc95c2a23782dc5bdad3072df05dccfc52a2496cd80991331b5f0207725b554dcf521f0c46475c17882b714596f98a8e26496b17abf173b7ea775e7713543e7792fb1470272b9b717155e4e60f19dba6600870fcba78d8eb439d2a9885918956ca7a239371162204be18cfc18721ca1868bba28555a09f3a920ccaac57a52262a4b865dd387782b6be1211b03663136425444671a11d030060a44c48080d99abcabb9967297c05def568ad825c1f67c1c2a99d386b4ac39898c3d839f3f00f2abbbbd7b40aaae59ed891760fba0f965085f3c177626ccdad4662f704ba27c5ce4c89bdc1594b2beb88d974b0d212a34c69a7915011fc7a67e5a641904166fcca1363c3ae63d4581571bfbd491d82a23b75ec91e9d7130021713f117bf3533de1b082e23798b415be1d5715c9042a34c858e3d0ab5023c26bb3bba8b47693e1af548a4ed4701cc6b589d3c65dec47a31adc0543d54213e133d02b5842978e25e5278c766cfb7a6ff1642f205b760b028918dc33d3c6b9b881669bc1b668f53961139a21ca9fa0d58fb6b46bfe7b55a912943e1204f2184de9a7779025b78be989fd2632711a241282a9d392787963556de38bab66b83a8096ae163231f182a096544d77c501da05602a325c2089f82282eca81d39422e79d14c5db54d6c196430330dca7694bd08a5dc60a1a8468057277d548b4185f41863e001a05c95562c8e8e65704a549252b45d38f66cd2da86ee12acc27372f13911d8a39174a624e578c378a045f39bc7b0b019412675083401664b60c742990bc354f1c4b7b182c33302983884666227b044487beff4a60df43729b7036142695d25914cdc357068af8c995af29cb352c1a33a03bfa83b353c53a6ffdb76dd19c986828a1770b6a5c8a085a34bfab7ce57748bb311b8cce851b902ca5797c42d19bb54c452384b784a69419ce8cb675c9d33b6a895435e20a0c1b14346846842a3ab43f31751b8a38539050e5f646dd52c5ba957807030275706a4689cbf3abb7258e4c179b3ae42c5ce9f4818b17149e94c44a166811e006916d84f8e905f65f08c4779157ea4b67292675fe58773039f9813649ca523b2c85391c57cc88ca8737c229d0266754b8c0e3b0db5f5b28f24447d2ca816385afcb82683f517fc74677a5867b92ac3ec356e651b25fc4cc193fc027cca9530dc0a44700c851b0a23779e6d249102465d04dca9a93bc6e3e931cf8071162b740b938e0d657c0fe94adde956dec93b0f047cfde40d73069d37b01d2adac6aec63ab558062f9470aa9956343c77e4523cf49a53f00b699180884cb4658356307e394fa1c22449ab687069cd78b50207a382913c2b3d5b415dba6f35a44f7c847aea283b1543ca95cac66b97c913134a5b44b76e7a883f79c28b697f5b38cebe13e0f3245250a2c2ac5f6b8891851dc13c0c0fb433323a6df597e2a15c290f44deda1f6b202976bd08490c99fe11c4a882e26882c2fe9051d367c99b06cd3cc2ba5e66b78ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202976bd08490c99fe11c4a882e26882c2fe9051d367c99b06cd3cc2ba5e66b78e071b000001a4ca4de60f584099b70202a1c2ba9ea12a44c6f3976322be1da7f672003f976f5ddd0ab7788f3ae77ecedb8923746d893797f6775599bd6d8521fe635ad7c31c06fdab8db7ba05020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040f0f5ff70aa0532d613121b3445c023c22092aa71c0778259b649fc7dce01f7704e9c48f470b33356a1e98d94522c6ed93a253fe549701d6ef55dea125114380a004040036daa600c9637c8b4bd873bcc9a22bfdc8212c387657fc73bda6d49e4309ec23bb7e894bcaa4bb9a56f2f55cf9a576adcd23e7d5c5d1c05a3eb2dbed069190c0144c071149607a20f29b49f028230d369a31d7bb460cacad7c8cdf08c5bac4a6b06804820169c70c72bb5280cc21c97d32b9ff6f95b6591924f801dc591798212c58cb16cb78147c27c5b97e50dfbfc4a26f7571ae4560806b9774a97d944996ef22db1b4c2b972a131863cc3a091b8a420c33130752b1e7156b822d017a7009c11e11076e997b18076035a394a050f4448959e986a43e61a8acb05efc8bdf78071476530eca435f21b98c9b1c40b30ba8ce72d8ad75edd8a6304e0af21c7912d657f727307a6c036dc8a7d0f90309bc9b92519b47516677d05298bd186b5401137b21c07b04d5f440aed0b0286c3a2f1639a0a2b135b87780d41184a13bee123bb248453b46953433ccd81aa5b4b514af31257fb84c2d971cf8f974a81b525b117b786baafb4f8a8a7f694150618dd3a5dbe550914f2288d5960e4f72f94791f78e7597d95a04a50251136965d858d084769eb3533a26b88de001674086af6da3d7b38819660811d4abf1dd82e4273868f803b52643546b3492f7596e930a146952368c516eb1bc8068b5d6fc400d795bd86141319d3bd19aa8d4e4abf6cd7b316b130958b64dfe6a1aa4065b9452558886a7cab17d82c3f49b3903ba1029cf2a621d6a1549b57f38aaa01ca463ce0753905c5d5129c616b653cc432ba7acb449c376ab470435b767284970cd87fb7cc4c6d61cca74126d451b7d606c155750b2291a4b2c8bf8b84432385178756840083ba709a3584f6cff7c574a14405a5b11e2eb5651da156ea5855db0053890a09ba25ca4ad94b2fb2cdb91737ede30f24739b487105c9f0b4aa89a87c14bc8604abe73715206bce5d41a2ae257b7cb1515ee250d865060786ae083b6d9cc19745fbbf5aca2e1526bbaeb6494c73c206b868f3122a7dd24080f20313872541216651116b903b6f3301269b52babd1b29c626579f6325d85002558549c5b35e8b71318f6270c3b2120e4056ee425878137580a1c979d481c1c5b04599736c10b5d8b9265ada2d43169b8d799b38014acf3582f23c107ac6645266750f0b7105484482b5283952c1053241f0702454fb42c34128682b98611c934a928a87b423f2277e292ca388a1317651acfcf25a7a847a584c1642183382626d89fb5ab5017f758c89dde3108152bc7fa1a569353c4c716bdc817b658935b9248f2103af01a0a9edc51889d581913755088812d08b473e5420e75702b475839295be661c082c93626cfa8e75163848c5102da655926a4baf85a2cf79767c31c8f80bbbb6c8ca88d43a73537fb1b5066e777b735691b5c12f262a8e21549603a051f79ca85894a451dc6b6764521c34957c39069a8b98fa116d25757385a96f485b9b8984851c1a84a782a5a461792bb0c92954c31ea24a9f4180a747a1181cccd2497d0cf756b50bb42fd24171562110c7a9dc1462dc8b82cb1c7afe3c25d331264ad35bc8308c013070c351a507f81ffe4c5b2d8058173c4986038e8786b4dab26c1d290d3f540d6fd37965202665714b2a99b17d110015f77b8afa6543a089ed41555e8b8251d070fbf15372380bf343a550458f7cc75375f93a2eec16dbf0c262310d84c26c3586aa21e8ad05f88587c6b533b22ceb491b4bb2ff8421659b72e9f69a664713365925e29f05e9a92d4b48cdf409306664863cbccedd5c4eecc337e59f2e55159b5862dc3e4947fd341b264f45122f9bd6082070c47279c7d6455d6bc29fb1c807426af5261ef8bcd82d52361d0fce7e0770bff0f04114845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a6a701582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d026b612e6c6f63616c686f737403582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85040005582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d06582070c47279c7d6455d6bc29fb1c807426af5261ef8bcd82d52361d0fce7e0770bf071b000001a4ca4dea3a584072ff55f9419d8b1dfecbaacc9a24830898d51393c98c5e179bd9e0c7c7795573efb85ed8550b07eabb081d1a60f40e9f487d8dfe990438e18e78f8657ae82909020001040003004e06f0f1f0f4000a02000a02f0f003307696fc32547a5db745156d314492018743753b68c718c6cc6a33dda0d10b5f780903d8f6771f582040e943f0e5a9c8d1004040439230e7f3cd385f01756cb15ba5be5e5338e49fcc155c8dc4dab8984fb68c492f4deb37c2b66e96f20ef363c98fc3b09412fa53655d3a6a8811053acbcc590344c344c0b1723f5685819ea6c53a344f4b08239dd1c7984896be92a04d409e64c751a213cbb901c5a274145dea00af7acf9df68ef608444a0a6d43aa6169736b2ef705cfe06acb462af7bc604b24ac7bc64795753d11fa8a1bf344c7e26f0299356e0058ca34cf660840e67b2f6b67c186e9cb4e358ee2040435c0ca47461ec54915d4263868b8431de00000a118bfb53761c866da85ca16ca2b99a97b1505adb4ab39f46b2f6a5613aed89c3aa65e202158df1080830265053c5628d0af40c00d3b5a121669b3c92c649ce981fdccc69ab11017db5abb166ce0426c2f3c950a2740c0937834b5c81c07a174bb1b6ba411e31276412a9a699231a3e08219f5bb4b3646adf3801a1c3da0c451760766a0c063e425651af29767190e81e33d58ea684122a9fb4647adc04b3f214ec173b5f7e0c64529cd1e822f7d62a9bdc4472db54dc65a7a951a668a432c7bab2535ab028bd77ffc2811c9ec222947a9097c9fddd8bff0827ded4153484958256246af2106b89299bc929dc9425e0d5a073f487a5338897f115c8dc042e4214c414c8e78f85cc37a0abec06842f50d9854bdbbeb67169974c35713b64c2d06fa8a3976ade20263511b23dd207a3880bc1a431ea0184687446916125873c8559f51936d1654683715a726acc0982a1b29ad147bcc68f790593c1117e68b5ff621ae814e1b540944191f7846230366595fac33d427aec673bf6ee32eb923cb90680868f32994679e30e27b30c737ca2006a44c5653d442ad6423823a0b13c72f8ffa37ec535a68a7c9169111f69776da8253064998ec19b3fc26491d246c6321986aa15a321c76bee73fd7661d916a52cfb819e1849c8621be20971ca7ea6889c864ffcb2dde3684f98ababc2c8f8656a670183986d27bcc54013285cf93bbbc1ad610fe010c89ccb89574af4cf2ac78819cba675ee5443affb268cea7a76cbc16a9c029cb4079a082542a40b6ab4441152bbd4d2750204a1b02878503a864d8636fb30775c1e032f0c81ca4ac065b68540745622f8a4a27c3250854142b76c27e0b049271a468f6078e635a3887426ff964856abb76c555a44b135d5b910c4bc53c5ca980130f2ec7289b22c7e99a58b5d19dd24702b66b2dd729131f36b236e3049f6b046445bc63c474933565174c0f2e22bb0e404c0a915a8dfb90b53836bd94891166078d0215b79bbd484a313c30ad987c9b9906a1f9b93443214f8595768eeac004cabdb437c8ab92cfd9837faf84b5eac50e100880595c59b992689d553ff0f29abc513d02904e159138cfd524152396c169c3ecab4c0b6255c752c210997ce6ec00756396ad218309e426d7e54ac77833ab7195673b6b127570c230b7580a0130e3a31ee0b6ce2099d18119d1b43b12168103e8c3a3337ef88097ab852568b06982e43f572c5e77a46bfe8ac4a3fc1cf76bb764d7b9b1e7c63fc7091ba023b80317828330859bb9be39c8c8a581b44767f211c7694c305901301adb631c086cc8927998822663f89ab2bc398a0925930b99d4e3176471857923c538a58102f8581337bb2f31cd600819fb8758679663021b3e91bc5abd1547ec80a62c02550364a43139595faba709565170b87e8bb1560a78b819849f7703523972d6eea767632a7a97282f4c7c97d14264c1d78fefbd91abcd2529a90dcf8fd5a42d9d5a87710be433fbf9732b48eba0db18b48b334f63ea6e004040d3949c7af952b4fd4672d5966163d58b0784a8f5e188cc8d0be25b3d0229c907ed6215be1f3f10feba0480f7c0165c8f64d4a16c231a2d81f6b3deaabf08030030feaa808ae40ab4d1129bee472fbdfcd7164c0cc4881d458287995f6bc3bb1bd48389ecbc8f9ecd20ba82cf6e2f5cf47130c9b0e5d8eb242eb0d938c274399d811e7e969d595e360843ba728b9a63048ad741e970221fa574c58f0ecc379db1b2e92081a10181590109845826a201270458204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157ca0589ba30100038201a40158204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157c02a20158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902582010b06a7cd287767731a16d3d0984c5184826590f3ff84ff1922264aafba1e849036b622e6c6f63616c686f7374045085d666fd0179a38f5b9b234913682f00041b000001a2fad18de55840b68f9c07bcd5879b4f79a989cdfcf25dd9bd7b6c13af10d4a0cb5ebc6b52d42fb684725f4e21e3a8fdd9884bded37a9bc102a9fd43e683ca657c0c325b3ccc07');
INSERT INTO public.commits VALUES (2, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 0, '\xf62297e96d322d44e1da04a801ce78b461a668ab6cb9d0673d8be10090881dd9', 1799504371386, '\xa30158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a601582032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e51802000300045820f62297e96d322d44e1da04a801ce78b461a668ab6cb9d0673d8be10090881dd90501201b000001a2fad19ea2584032cc76159a4c59c7c72abf78f4b0c3bd48ea3c314117ac17c0b88e1c74c1ec3bf9bd4b0d3ad95a54d16d0f7f117b7632151bf0ddd96d31897cda8a0419a4a30b0259282e000100012032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518000000000000000001000000004065a201802082a3015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c0201031b000001a2fad19e97a301582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570201031b000001a2fad19e970356e00100010001004e44c065885bb0495d1001148dd00f63804ea4299ba929864829971c04046a573340c687fceca76f837a95a1b4d7b7778f1b64a7f1b94d24cbb451ccc30b580e27a1d6fb18248669f21530d6c600036ca3641a67e271ad5b77c6dddb01ed14681df1c2b04048c96b987938a831375f4143bd81869cd4299d6719babfcc3755f31a1739498225c0a9d5268e378607d838157cc5b7c4bfc20b63d8ac387e946ce9cc530038a1369b1bfdc6764a936428a149f5291d2c225e3e190ca080a1f8c6a08276bd8486932dd67985949ba3acbd46a37ac3d9a3f691a3289858f987531c245871439c125633002bcfa38928d53616c3984a5753a936e9867bab4c86c336bc475e316bae0f9cb8f81642acfbacd863a48023aaa30a0143bc1dc65427bf31ab41d88aaa35ab8c514818215eb1323e2543789c744bbe12300fa362dea4812c7bb6c2837c5ac5beee5a7517f31124b95037a4388dec21e8bca9c65321d2f89641740335bb7961b6828bf81642491ae4482d84036b191aa836c1074c922f00660cf02154f9d3b6899567412085aa4126ee1a24cb492ba2084244489e9aac41806aa9e9295892675685dcb7c7eb52eac02563fa597b2a939565502b65915001b83bca9238545204428be08363cdc54981ab8e84c495fa94cbe578cfe1d18e2ba3048a293f90f565ffe488d395bfe8b3249957568ce4b334c804564b608159bfa4b2613990116ecc57a1460bc959228f5b86acea17ac4a7e02e188bdc257f84163465c3c2fb329105b7f2056b8ec9891c337acd2e7516cdb53898c86a4013728aa9c66679360c47d098527556079f0bba6e57c324a80c0c7cc775df1792f2286c8076f4a12c95ecc1bc8c01ae695494db445d2703892a7b7c844bbdd11a9be954291f01a413ace718b78978aa45a7252b7b94612851ca0b67990fb4a02e11f0baa0077f3b223eb19909476658b96e7b89cfa3c67b45ac7c85972bf5a80c2f46e8d12a5c887427aa14810292ff615bdcaf52e23fbb9d465a7a8b0a4261cb7b03624f85979e46c230a40960d1a5ca9d76d64c32ddc181a96299ec7670aa8b1438fb4b2972a45759274fbb638819904af90b99cab7207c2cb87298fe6aa102f7271b44b580c5a4fdb5828474906d7bccf1397277a0085e829117bf425bdfcc342f6391c560587fa1e0225607e7775fd60625fb2771c686a40d9523ec2246cb85e0e899f64d90329aaa8822440b158c2b2bbc5ddca7141e05ec3080bbd6966c5fbb6c158b9474136566c7a13515f12906bfc87aad9285d37768dd1c32523b9b0221181763b87f5499ee6a6a5724ca8bd957a2cb11b452a6589bc7d9fa12f580733fab047a0c577961a7e6d16c32cb47b287cc6dad2347bdb9b7c57c4c0e9aca3e122464114f4b345470b4bc69326e279bbe8ca74fe22bb28a22c611a96381bbdc7b4b332865c064ba4cce2913e641cb53621a79989d67727052a20246a28e9c3931c99809bbbba0701968c5c664fb822dd0b6b094613eba874ec9ba275060556b5b5d3bc2b95c034cfbc518759af7536635f256ae1fb006af21734523f13a45165f06260585f07b0980f7494301c1c21da3bcff690320b3d1c69a4f2b5192044377248823c0a720ad7ff4f04d352f0f65bcf48b4e35ca19b9049629c92679d885ee1241b8e79dd2cd5254fda4bbd446d89ea4182e90c241c6d6d0677d967edceb8551094e8216244c0a512c55cc912ed9453a9903e0690082350b5f4210f080405841130f1c496e7e5866fd5a0fa9270b6e21c8b04b3fc0576a8bc002324097655bac02c5d4ae4a9d9e7002bc0b8090a526382caacb80a5831baa6bc680cf96c1bc6c7f892770884519f718636f953b4540ece381ee3d7856cda29ac6a5ba153c91fc8b0f6d10b3986222bd50812c7b51688cee0fa7e9d65259f6732b90474dc7bcb9bbb96393938f68460f628682182943041171d35a1de0123a637622994b5bd78002494160dd38b92e35ab289a2e3f67cd8d56b9b36a11072b678468c824675cbb26ee3dc1a0330264ae80bff09614e0a0308c0909f6b99b5c009c923a44bf22f2f88a89177badc87193fcc098691b3025a8c6322c1b466365abc5bdcab2a95178f3ee80fcdb78ece8bc5c5021986fa905fe8344e611e89828ca917a298e34c99203155a2b0a8203752f08e7f311e331c0397138c4a3c20b8785a056945144505de391e9a7468693c3e26d571132a284cc468b6f585b552b6b5f65470c4820d0c16b5ab0c2caa01b9ecc92186cce7a9a35c9b4aebbc582af10dcb809616a15c5a17c1b4d159499c81bba0979f779db597bfab2344654359f74c83ea8965b27595a8d1a813a03ef88b9e41e8b7701661b68938dfecb33a095e23eb53f1344a3774464ecc4b73d38bde3473700b8063887906d3a2a5d9bab055bbd62b876e5368267808d22bb8fd0bbe6794053b51902929bbb6399a0d476ac9c23b306c5595b168f7eca03b495dfd720cf97c350711186b9c35356708ecd9044d33586d09826efc8eec84bbf0e9c0e278b2bc240971d48f9af540b3c6056267bc8b0cb7c6f50e332227a8a0ac768072fd832aefe321e098a289962d2f34277e5bb8fde75617ebc6646c6ec6a1cb6631cab6fc3069d78c2a95075268531032c1bab623cf39595c960378e78b73e89095dabff1f0c6d2105955152c5e59c44012a2d5a091d6d781beec60ebe15c079345be3994786577fd03baf3e10578d434971065ca7053652273f3a8c1dfa7039e04787e23ae61b817fd631b17093432173ef0c04b2de2aa7897c32325acda45acc5115072783f106c5678dcc79f2526efd937a966184bdc5e8b959e4574c45ef305d24179aea314b4b5b8d8570d614694b5cacce3a15935d76afe30026b106e27bc949ada87dfac008489c204eca314f59e06f985a70ab61a58bc6068cb91e64b7f7c30d83432bc686711d70ca2d99d279784440acb0f712a7f65bc95094ac1c752d3acca41fc1244511a3b32ba6d543eaf0a1eb3cb583a8bc89fc1617c55218d3032ce162b1e5570e4378cccea8435e12d6406074b5cc30b2c9609030c204570764c9b13ecbcd4128b989a2b94205e96a29c40b12f52cc2277eca18201556a57b878d85f9c625a739b55e4db4978137269f066add28453c888a5d4bb258b66bc97972d7696af466ecc1556f9561b36a280c633ab86f65e2543532e47050da588a170be40165fbaf99ab7c58b701c473c97303a9a7e5a9b4df88a77917851cea38513941fe8a83bb0e52e231620f2b3ba59eb7dddb68a76427d0357a12da950e01c7500716a9f2ac603927eb9761541b0bfdd35227e24a0afdb0fadb539bd8a52eb505c837eb72e9c26f58c4ea4a7557119515b4722a0e9e12378be91817ac6a3eb42536b699b1966404cf368c850d49569b6d0c2d216bb9211850177396dda3b20188bcf238687143af83b613a8af12604fe98153823035dffd51d2ff75211762ff0f04114845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a6a7015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c026b612e6c6f63616c686f7374035820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060400055820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c065820188bcf238687143af83b613a8af12604fe98153823035dffd51d2ff75211762f071b000001a4ca4de40f58408a7e51c38dcd59cc3e3c6b8adbc2009dee074962670e354305fda6b0016710f61ede3391ebe1069149a10340724f300a290ceddb6473705abaa3317793679f09020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404089fcbfd8de2730c8ebc72c73f25a7c37cb38cb034469df44c69ce7e4361d70cf92dc627a67b9057589a08d3c80de5353fcf9ddc0578988dd278f5845baaf040d004040f7cceb5743aecc61880364badfcfe1ea4fe3b2bc6c59b7b809a6696738aa040f9270642f00c69e016a9c094ed0b2e4acdeca9d9da8643abe31ddbb1fb3aade010100010001004e44c0026b0088a29845a49549f816f3b131c1016dabaab667120a71c924cf71565b040e543c5cb996b15fb414565b8022082601b09f1d67bb15d2b5fee2447fb930fb8b2a9c0b92be5cb6b082a1218252edc9adac5a8ef3960266d90386529de7512c02cc5aa6399ea0b067af7bb6c0dbc42cfac9d857c944742c073206a1a1727f199ee2f61218c32291ebbb2621b06aa08a14354c153b3a07414a98c24ba80c42347995f747c3f4e5bc0e61b5ecb84c4aa9c8926c4b491b6f4af17d78c711c7a0ac31186c8cb609e55050ef731e4d94c78a6282daec87017c5033986465c5c290cc8c23f46f7ad835253aa229c087d232c232c210cd852a3dfbaf7eecafa9072838d8b670c51c1e0c6a55923791318d83f286fd3c583cc122ec527dbc31b5063402ba6878eb07ac2bd4886f10a87ceab80cc7c440d46d186379cbeb20199a28b3344043529f5006a539b160be2141a3a68bea4959115093abaa4ad6b84fa3360deff95dddd7975a47cf59f49762dabb39f75befd1b302067309d788c3107e0e53c3d6293ac40a4d49c4a294f10b5fb3bd96e11e51e81b7e947ba297745321ba9d5a390b54b233c9927dc94b22a92a8152cda7b35ae9346a424b9a461c16cf83cb82fc0dff507821046eeb0799701273708c1f8c62c1db8a5a9c65305bb6678443556fe7cdafea675632ca9479ace3d3109a62b3f37440cff834630c53b7841ec2cb06ab257eba10ae899467a9a99042036c1466bf8053cff5422e6ceb4f022487df959f02680a70531a8ddc0929413bc9009ea91912e6f4177c62c90ef69011805133b9800bf0c2cab066c9cc03595765dca07a65a1522721998a106a5cd658378392fde4160f484fc3e3a4bdc4cbbc4b8ab5e6702db0ce9c877119c37de2e9c9201821ecf87630682b0cd512ecda45804662e50a13c3514b1e28c4d1a22e2716b8a7560032bb316495162085899afc33d49945534c23c100d0cf265d550992f16ab3bed284ea7a9a05750e4244b21f80629cf730428427161bb7600a41d0ca3aaad4722c4a2ece2a5fa57bc841a969eed321cb9a3e8c9c238fe2032828c3c3744c9fe1b20f51a7f65662b23525fc7946aeb98f982183a2320a73c086d24bcee8d60ca143c1ead331cbb87537f599b7135eb7094f4ac1bcb763ca2ce46e437472aa28540ffa273485c81798762bc19856a85a31a27dfd9067d2c16990e74bcacb4a4528834aa2aa7016af6d723c2b44acd6f92057971673f57f24686ff0150120f579643bb06909a2837b3d1950ada31707f0c468e7c86cdea26421860c14d763268b0b47060f73727310aa81b6129272e2c614d64229d39a2bc22dfd89cb90314a7fe02cc0f51c903c1183b1c962dc954beb584feb52c02a56ddab9200586ec33a172c55597f422d8c997a1cc71a99d46b5d5866067a8c0ea0625e380f82a56eefc75d4e640273ac5bf3cc8a0d80700ec77ac23639c8968633abb508533dcf56058b8b94af841863dc204d9918128a44744a8e8e1c6d659682e6fba5493260f64060a3f3439b77a15ba675aee77bc73527f225b83cd89b05d9b213283f1385ca579198ddcc1fe0356c75640c148c534170a6ce073af5dc82e2412f54933279843a1ac984682e80e97c90227c06d175228027be928931541af226ecc51c26f7e1c347072b44e386cb338ad12f30ae3e7a21a276e9527e24ca4a4378c1b48187c52944c0c5b250df39ab52db6af7780536e09d7173a0ebe2a4f8043fbf53861a9b5b43825e3e1a178fc0473f55902774aa5d960b0a1acd780bc76cd811b2f84bfb8695eba5bc8934992993afd373753aa7c49cf15695413bf7147de55cada632c803d38cb4a40faa42abba4055344a52cce89ccc52ae98199fe95546a0024df579b25a537c01db3260441d9b22bbc326b1875aa90ca50c79a4238e809e62b02f8989596838495b438eca940fa9400feb0853a9f64565251402167f3ff72b1b73171d49cef0f71d26f2a31af7a93037aabcc1769972468398c78a478b8b143ba1f6b414aa5b09352551d97184446a10a7a7415cafb1f315c2eb386bb2b2af7c2a967338690c526849b60147639da2c3239bb02dcb16d3a6196c33a820183f7431c87f99bcdd007feadabbaf83c265b1ac50167940c6856abb24b5e81d3b3067d0d625edb9c67b8b35b77547780a51ea4b7018496e9d444a3378c6230485274129a08561c8187c44897ea9c5c058c0a15f1341c26461f355486661006f14b2432abd320097d14319af2371e8b12ad92161d4442374b2370b83c0621061e4d199d372a4ef657096d4158330cefef07fafd95bc78408ba83adfda648dd8289a7346a6c56beb18558e2b3b07b778a55c5af3b283f7562c64ac527dfe72a70a4ac151734f120a2692a5685b8c707e773834b2da1a5670bca23e4161935eb72bc2786d9a2474e543c73fc4442d4c5d01329155c0b59c581f8b78bdc9931aa26c87e9547c6d196c604837d4136683866e843bf0c93b4f7e1a06e693e88bbc20c1489e01119d34446348ccc99f44123687a412810affb85c5d418db716857314a67e7071d7bb12944be66967511214427c44ddcf92020990254eb0c9bd04da35637cef7a7b009525074a00eca0d509b895bf7a776f1ce28b1a0b474af45670ee46309fd257aad20c1b8b6898d78cb6a90c3e8361b53bb002f933cd820234986381fe2cb1c3989113b126253741cba12b253b34e6a8dfbd0c963e92b84da2b657a7ab8577489db56c9a2263747c2706773d975273414c74611b3e2707adfa0ae3bcba3f34ab338294251452cbf69ac09fc5d886a08ba9cbddadb47da9c0ee1687f5472168024a28cb3cb23b25ceb07038c078c3c5c550b74a269551ab102ccd76861dd64c540b1ad7d609335294646e90c5e0aba15eb5279e280fe53a16f3b321f4baa443325d8c55e74844aa7405263ac73fabb1255431d6b7bce09a67563b1046a98255c6ab4ce425232e79c46aa802c9c9af56a470d72b30e4ac1868cb5f5a776f7a64d2d17806dc2082f3c6ef2305ba28a4390ebccf9d396dad0842853707caa2a707a94df154de4d408da39c3998a906373431d3a8242a0a737cc3ad7a7c19183bfe34951f33a3171a24cb9a73721cbac76f6bd2d045e81087c8597c877e44c8bbca077711586948a53f9ca45602bab915bde4092f04b6ff2568c4a429a58e9b1dfc855fb015973633739618ead2265aafa15f89ab6211077a78a1c15dc529dc404088c9685cbc10dfaa4867b2677706bed5163de57210532260cab0a0d15663de600f3228bfeb13ce840cd99a379b734ac4287ab4b0055e685c28a765903698685e68cdf3c88008f99cb11e84b8557635a1df57ef0a5fcba6d8c132e5ee0150364c23cee8cdceac55902ffaaa5bd8ff8771d4620406e859feead6faa14336c7e621ea770102820628e95b7954fe5bba518e94343562448ddf98f1425f12488838d4940de806c10f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820628e95b7954fe5bba518e94343562448ddf98f1425f12488838d4940de806c10071b000001a4ca4de60f58400828c7da8d3f26d13d55d2f2598c4422622d2846014b0c91cd85452af670303b19680660ecfbfde3ac6fb14a0580754a71a76bcf686dbdf0c8c98cdf37b3a30e020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040400ac26ab39edec13b18da36aa2dfff4b5d9f758cd2b7b5c78b24ab4840e54662ef08cfae4dcbe705f6ea70415feb0c7ecd4045bb6830227b209919122a1d99b0d004040ac4297b88e6a1a63fc37f75f8d1dfa40b7f1af5d8a0d2cbb501d7ae7b60d33513013c1f3f34f35088584bdfc69910a2c8a6360cef401cbc5e5b2fd652151c2070144c02f13469ab193048a6859a58c9770cc38b15fb2176f4e51be2146660b8b3703b5166e76279c335925d49277a0451df7bd669baa4bd3ca83583016c457af68c0436444ec0c99c5fa44fdd039e57124916c48929bbeaf1263abf924dcac2783204cff103b147a6e49447e53ab4c6718735a6416c1aa082824b42242c0f81325c795a423691d55f1b7ceb2847c943e7fb74b609ba9dae46deff47163359ca4d3b59a3ba8752bad7c79cdb324b0a0f7a0df9b86ced1cf6694a7dca9af966a3545d68c52f407ee0237056808b73725e12a6112575b69894b73979ad73b9176724842402fe152a1f9947373262f9b247e6ee64f64e48fbd89761dd99c498103bab889ee62c4a8e625f456bccf0c9ddd116fd8969d52570fbd78276aa59efc0864dca559c0b210f5cc7f02ac7c08b3180779007ff75ca927b74fea0b0938ba435cb18213bb75597180292ed393ad3c0c050c28180db4c3006d0804d6c638757956538f7ef2004ea390ec9a838eeb4ec20c4103b257cde946a1987e33b39ad80a3d7fda97ccf06294c4b62cec6a2e4818e3007de1c32bdc886028c604490434ed212c15f2a23f4426192803c98768cb080178aa9c1feaa9bc7535879a2cb3f6c0f0e29876a9cbd6182168e3a707003bf33305e1b4aa6718547d12232e0664022015c15853f9a9362d9a8ab35a6e4cf96d421a3f033326be3394c02c408ff5803fd6b08e140e9f26aca625476bab153f5b5d7ccc953a602975d6b1f8331523b8154faab4aed78d266860fa139b7a39cf36230f2659b757cb6af2d79fa4b72860e074203b870097936cf2162de1a2bf38a7e70cac8a35054a928658721c6c461efdab704d86c341f09c8a3ca58bc53785711e18b4bae886477d194436f08af8b5b586cc536c926fa3b507d8886b84279514f382212192811a0a623639e4a92f0451076d939c4224902da56389a48ec7eb4c48878d692a1287d2b526ec0827fb5874255426e827ba68750a10c442510247f58b802a5f601198c5c986dfd809f9e17b8f0b52012853e22768a4bb968b41438a456bbc6408f702a3e8d9586e14cd304c5d31b220b20ac9f422146e7b3d5d654b7e87a0d1f1c37638c8f98b42869c64c9901d08233110500336b39669fc138dd214e9e17dd8623b0656789a089409455892041d0f0a806d17aad77113136207c8f17b9db9ab5e5b4f9ba1c39729c9f68810acb519a085bbf4ca744a4158417370d0eb4f0bb80e53e4aa0a955fd032334d18b7b2f75df5f49767564c30f629bc779a189b58219b9a77860454357b27a76ea0664bca271e61346ebc4244e119848927b94cb351727739e080a43323ba8c337baae391d7a575fb6028325c613cc811adc97886c6618e3b14d5812eb5bbcf5ffa8280b85aed4a8a618590a9d42ccfd09832f080e9b51c8c66740f126710852dac9989f491a8d07712df2a280c36c82c2b4effb02238dc2b54737e36a38c2621309d74a4dbe01a0237c21732afa0018151d485aff032e29c0bab6918aac375742a88b1a0a240f19da1209c2990189e268f3ce01d9bf1927785b7c1cbbd395b0a61c60bd238016554079dc473d69881f0e2989607a5e712b0cffb5eb31941875acc45f9a072af5fa3a8330f286962c54e8eed0dabd9288ae03596ec1ae9ba9d4d4a64055a3d287ad7cb7e9e0395d652b85eb65b5538101f373adf719b4709c0e8de32232e2026dba0311e372b7b9b5489599131f163bf78993224ba14d0bf72b8296dcfc9caf0f04114845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a6a701582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d026b612e6c6f63616c686f737403582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85040005582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d06582026dba0311e372b7b9b5489599131f163bf78993224ba14d0bf72b8296dcfc9ca071b000001a4ca4df65758401f746cc4b6011c8615336ba96498dbdaf89ada1446f883ada7cc7cf6a9f60e8efa3af73947b0c4d93c9f7fa5dda1f667984c77b622f3a8663be7d153fa952707020001040003004e06f0f1f0f4000a02000a02f0f003306af54c93bff4bcbfa28ac25712cdc7d8c6bc0b8773755cb6ee64049ca57c66715d2273a0f137386a175318db7e139f2900404047b2598c73557e765b2e6346332ea95460056c7afbf9bf076c88fc139d8f0317457db51737a1774da2e63f224f708fa1c1e0a086c8b6fc402ea2e33bc06f560d498644c0bf5c6ca2bb0cd8274e69a4cd5c6512f266311022483973cb92700186720f5125971d4179b6c57ece133024b652efe04586a4011030cfb6827a74056b01829af692ade8282897b46f0347bafbb23cd5e89493b5a396db8dd5d627a4291e5f51622117498de39780966a236a1461d755edd631c036a4cd7225411c8305197a4fc460b63907060a23884b1af3e506fe694b7ca7b188144fca7a2a73fcc057622200db645c83bdd8ca7ebc5b764e9c9cf516aab00846da42c110290ebd0a4a5a522fab4352c0ea0084c1412fac6a0ae6be96a408ee1b39b85926937653da9cc476754017b427a94cc46a46736c4713d856c81ccb0b481547093409f68a5cfb186d132956021309ef00708d6650303b31dbc0c9e68649a90767f79234e7339da7fc4836c47b43b45bbdd7a8444bbb99f213855721e99a7e3d33a2ac23a0791c139828b59ed28fe983107acb1c4d60bb70b4977f70b764947b97632bb46746d69855699279e0d27c9f809f851b024cc3199b84c184ea6fb37259057947f459a5a1b32dab74096eb76a301605b5318f77ca44136c102ec97caa413d8e7a66f04ab9047134c7a0ad42d92c152a68321b36fc681cf74862e3ca403ed73b5dd89f3fa5c6d26b7483f431b5c3c62f806f1b625a9e886c55cbb70a7117edba901c712b59909fc9e16a6e593ad607bd11518259d4a6dcb004e2b4a758541e4b29a8b460116d41131af3a0930ab082f27a2a133b7acba476f97debcb8f1d482e20b765c7e0147d99924be77d6b578d48fb7ed437aa07b5060fe9587a217544d2255913ac6f1bb7cde02349664fce1c8699ba413df09db15a9b4142befe5ab86067335323253c846fc0b1943f775af2d38e2d44873306ad029b8e2bfc141a791f809002da9abfac71a403f478d113339c18154c73ba2c52702d33637f9c2d4e85be08511ad7494b7f605dea047ac1b20986999a18abc0e8b8032664618a47b98d93ba444b513699677d164eb4e05fcc003fc5f61a666452dd695e90f0583fdb7f579505b065840767761484a44f569aeff64ba82a353414c0cd879d8c95a17ba65e9b294948e92964eb3bc0fb74ea67a0891ba883b39099932b46c14ac871b6b6a8114bcca5831c99e734bb812290b7456d4fc80822713d6b8b67493bbd6011c990f8495107749c785dbd8180a3279aff3487b3941ce7732b5fab634f8762da165869e3294de201af8874b13a7de861240e29a0d5702d35899fb9fc99986210e1d9711fc407bc9616da5122ae83929ee988c50531c25c44e3d5bc2cd27fb7a66434f3a986e2b540563e73819ef885cba806c221c101cc5508504bb868ab540f00b6388930c8cc3eec122dd8935c4eb5c6edb3711df1517e081bfaa94096026c45707bd37802b72c5f9d5340425509d4985b87a4796fb1cb3b29962f6c75de7528cfcb8c13637bda79045bf003a358011078691cd46f33aa5b53b21a505a914cd1470b393259e8080af45caa940b7868a3bb15cf2f4a9fb1b786894a3d311c23ed4b80c347482c14158ba98b29351b31e0b33fd53ed779ba615ace445a24205958b4bc3248f8035a70ba5f963d07c3127f6345ccf80ddaf8a0fd11b0b13c1d13a79c5928004ae57981d83b44435597e3c194da87d2924819d85f207ec4a4f647bdd6cf33f79273ff24773263c4246ca240d00c995dfe3a03167030b6a9534119ad5af5a8cb6ac6570044c0f4c036cbc4b1b1b7b0e88b76b176638d5ac3d276361ef84c1da2b070b3c195e3b95b10ba5c3856c8a12e42b396bf158b34356c8c797f8671b73188c256e7b7c7a8493d317c77818a1218cd29a36c178bb0c8088402852f58827747326a7af657710a9211324ca352a010d0a22cc22930656c55ab93636a3ec37098cea13384877ce2311053c70dd8dc1208e316f1fbcb3b3841e6706bce8909c18bc9fce5a8f7741feef74e5c343b82d62b523301f7998066e19115d7b3c45c88249c378c45bbad610976b69819f44276c33c8334ac2097cc9a48a78ef12372d094296ac1a21992d8e2c3ed3b0321893c7f6a4088102495ac581024b9b9ecc69b5139a84cb114c75e0fd83b6400b2412b09e0462915c718f05bc5ac403929a4195163cc7e2b48295905164baabe4a35d8e5c4f2d0394a333028d8038ec5c55d40023f509ddbd06f0b3a350892381c54b823380d1817b3b1b6a2d9f94c2b81a3a30568bfe02bda0100b5662db1fa81b19b35898074206b6d6201c6bd8b8d240429742965b20762ce668e07dc498db9ca471234c7164b79051d7bc2c1a36073b6d976b0876242ccadb1d5676361c436465be5aca7b455b775119ed86b7db23b5c978a458974780d8574546788438a747e381f15a22a48222cb9611a53801ec7214f7b62a39cd76e8d56b64a14c0b56753d486959f06c3c9b1bdf8198f1bd1416ac7a3d0346549a30cac64ce805ca9f87675d1a2600e0078e7574a3798839e934e4f87554f8b5303473b7a9858493bb16047a3f6c088bab77441788ce4e01507b18b2ac93ae2700ac5f3065671c9bd888e24f37d80b0b0f933a4ca017248891f2885575b719e11782dc8718bd7472940315daea73d7e0025a8f81a22228726f03ece181f94e441140a9245fca19fc20f80a93507e3be04699606c235b6b72990425572db9e7d26675db334ec4527a04144f436716a541f8738bb58193b75b0c5cf671901e2242ca62c92aa0d7f616526cb1d510a1edd72311dc464fbb110f3c18739610dd364444132392c430c42a33650c16516c0bc4637cd824424c211907f473fb2600353c3710e05a0596743eed760d9ab30664a030e9813f0924aa8a4a311545e3209b05c79cb4c124c525428630b869d8441ae723521f89b99d90414e5ab2b59b6051a710c4c18d91b6bb4f7c2c34aa8540b4b35f86f40584e2667037507b7813b363268bfbf111d7a2060f9a06231066cf4f24182600d0cec5932b67621aa1d1565a877156dbadcb60c12bcdcf2294092380600d026b1cc0558393d79b40dba5f8e36a8a0ccc62879bdc193b7ec101502b5592a4a407473861ac18ab52a96033967cf0131f115b177eb811242c805f9a09eb9bd6a782c8c81a6c1cb62237301ea33c736a562f1b75f8288be96433090e0bb17e30b178c77e9d33fb3051cc1d6b14445ac6d0b16068b7bff8586d234a81c83c13c8756ef6b070a7c13748b71e310a38356874bc49a7086c54f8b75e146c79e4c452f005234d3b8c77c9150ac7a6f6a6ef9701d0d9378b94c9763a9c5a01a0c9237b111c95450d51ea5e065547b536150bba957a0096701ef3919617782950372a646329da3911087b485711dff062678942774940354e46427dda7c30d714540f34eb80c3944a2d223d008646862d682bb97dc1660ded6602912e4e2174f4a2dec99e513e81840f723862f8efdc348de6f1e004040ed47ad9ef4bf8a80ea5335dca313f5a3af4f162da08dc15aadf13bff5baf7d70894f821aae0150c92736588eb454ce0cdfeeb781db306230fb1b5fd87d33a10930474f908af860e88442f5f6085482cdc0050c6a53c28ec420e0fa050c4f52200d70fe26d6dbe9100e61bb14bd995dd6733060982242426bbe773a07df4e0bb32d3d24b76523b8f9272f9c01c13d2ed1acb1801c6b230d52d54dc92c5776cbc29f992082a10181590109845826a20127045820bd675ddebdbe8e4f528df2f0d9ec118948c2d1f0095b5d590316319756a1da37a0589ba30100038201a4015820bd675ddebdbe8e4f528df2f0d9ec118948c2d1f0095b5d590316319756a1da3702a2015820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060258206a1301d139fb1aac03f3aa158036ced1420c44e0361f0d16d5a4c477059c342f036b612e6c6f63616c686f73740450ca233e3dc19f6dab66053a498e1bb016041b000001a2fad18c035840524f808e8738942b3e8647322b647ffcfc313341c71539d4e616c23e930ca95d5325bf891376b1f0e6f5003f5406489b69eaf034926ac65145e59e2e6146290da10181590109845826a201270458204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157ca0589ba30100038201a40158204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157c02a20158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902582010b06a7cd287767731a16d3d0984c5184826590f3ff84ff1922264aafba1e849036b622e6c6f63616c686f7374045085d666fd0179a38f5b9b234913682f00041b000001a2fad18de55840b68f9c07bcd5879b4f79a989cdfcf25dd9bd7b6c13af10d4a0cb5ebc6b52d42fb684725f4e21e3a8fdd9884bded37a9bc102a9fd43e683ca657c0c325b3ccc07');
INSERT INTO public.commits VALUES (3, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 1, '\xdaa359fb2d750ffd2696199389b56f6a9197a4b624140757a0c7dac6137f78e2', 1799504379883, '\xa20158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a601582097e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e02010300045820daa359fb2d750ffd2696199389b56f6a9197a4b624140757a0c7dac6137f78e20501201b000001a2fad1bfed5840e37c6723ae05e0724f08ec7edeec5a3a153a244eb04c9d187b9da9c718fc4e7f50befdc49161281e5601e08e872d103e083b51ac8a87e97bbd3490f6eed7090d025910c9000100012097e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e000000000000000101000000010003000144c0c86aa35a8523e3d72591d51e66ab4b4a78ca686c485712965f9362993c632819647c212e00fb307b2b2ee42cacb3c87906dc8f8768a8db71a43ce580db0641b2591015d7844d94b691734c19a01b4ed81433078a3c769f60bccf45104f836ccffd118fef2c0e7865760879100baa40d3060ba939b1a27332e89365e18751c51a09c23490294bc3854c3839b9afd0984ed8787217106ee6809f6c775675e705633015d53c3551262049a3574d18a6fcc5798d575810d86ac1c869c9db2663d561be0a99f82587785b0b81880a985147522035d6a443b11036f4a1ac4aa01bbdec6eb7110726802e070859cfa4392637c5010510a5a1c2deb12f23621c3a588d01780d5ab50975138d518ccfa7ca107241130c2c5aab172989a227757a70f9686e73ab5120b006e4507d2ba15f56a6321f921b90183575f6a32ab86e79078190f089900c6113303958190390e22abf5c8595c8900988c7bc1558ee8a4065041be5f6ad5ff349b3e62720068849336f4b614ea7a98e52125668689f89524eb8098876e28b05e38644d46c5b5bc7be2ab9a9d2ad4956523c8ccb0c9388252c09e13b63df8b75f586c6403054aa473cf695c9558c54a3ac9a578b173621657b19caac3031dc19b536b060f4a2296f0514c3b34e6f0cb857f64d87e529eb87856e52496955c956046b233048e5b0c9eed838ee5a90a1d728f396c6396a2aaeb19a787174c85059e1971a99e9900e7a4a65c3bb8b79125ffa64f7f39331e9cde83ab38fe26361ab46e19c4d4d32880853cc55d8258af32a60b372431c71e8644bdc078502c5c420a3afd992b84207874d64707a5406125796538b52b8b02cc42694eb25017a808130f497723794ee567e937669d8acccbe4009580014dd87415968c93f4c39fb8036bceb866ba043a809853096907bd70844ab26ff6b1e55c6656106b276f50d62717a230c4c55628686519bdb680277d0ac78770ac2ba1a1f5162a172479b18596ddc7841b8771fb45ad1351c9d3493b6a31e73991ffb1980d1385616d0cf83c331a182584f695e9a511b51bb5bbf2a7bcac579b85c88dd898f7b804cc0703237415d190a147c07a05aeb2ca819baae2189fa5421d7381e9e396a5ff16ce6407e66874fc7b3ba43c2c14a526268281f9d0a25f31a828da4bbdc4aabd344595ccc2ae3936e549975f932434b14a49fa16c37374fd96913bad719d4f83a74649c6bf85443e59ab7f080197c47de6bce04bb6cc6e785d897b85a15afd54a5b68679f44295d0f774226b8c8be4b02d195ce9d723074a73b16382c4013a8491c89509617f2a6ba7959372b257e49a224c62bbdfbc658f07546ed4c15b29062c9b790ca04a1dc340f8f66047439555e25614aa29d86b8aa752b517d4c63089cce83041b48381bfc1a1a0d08ca79ca0f14fc87601c9112cc72ca651a4970af02d65eafc91cb6b73212d1c6fbbb25246966c6e39c2e7b0217354b29688841472ba7ca0467885fccfb835b92809ca5c8719b8f34d9119b41079c2634b5c132f3647d33a44180d8ae90693db05248b53678637cb0254cb1a1ba2dfd573cb61b102fe0ac9ea18bc1103663b092f73450d876c617745fc1034670623cfc48b93ebc5d76627be0d4641302357008d0d94a66a8ff08d883e19d210e996c0a98d2a1e0193af72ce913e8af80de2056cc126e0a36c7f6dcf3cc4c827f00e0e3038ed4c032202976bd08490c99fe11c4a882e26882c2fe9051d367c99b06cd3cc2ba5e66b78ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202976bd08490c99fe11c4a882e26882c2fe9051d367c99b06cd3cc2ba5e66b78e071b000001a4ca4de60f584099b70202a1c2ba9ea12a44c6f3976322be1da7f672003f976f5ddd0ab7788f3ae77ecedb8923746d893797f6775599bd6d8521fe635ad7c31c06fdab8db7ba05020001040003004e06f0f1f0f4000a02000a02f0f0033083372c5b0068289cdc313c6deb3a8e6af27649274c9ec5159bd0342b0067e962d3a8292cb0661e8d9c91b51910383fe7004040a05a2f9530378801ee801acf5ed23d88219199d741a60bfcf5f6126309e413010670be1282b5ea41791c9fc0fe398123ad07f76c2e56618446a77e970245c003496844c07ce0351b964674796d03f96b26c25345b20e80914d5e6365b027b0d2f9b068b23c1ea97393f09be78366d8eb0b7ae575f0301eb041405250339aea7c0965c35cca214a21b48ed45e39db9045a65132813ec19881f93c72ec9c93db59131fa3ccff3b93a84bc879d8c0137807885b560f65464c855766c0b1e7bc48b0db68fdc18d5b809d65860780a9b11c1b54bab902e05ac628787017345a127b4527334ee4abb16f858e56b192edc5219286c4c7fbb79fdc574d8b82909630679b151575a81e0c2e55f8bf79173d07e8615dfb38a557111948c1eda2986cfa4aad06691d6238ee71a86b489b3488488d69700f4499a6c94ae3424f32f84a5f79172a299f2134a4db8165271c45a403766992b6e842b197f58537847890761e9d6b3b25ec69623a6700f42a135c5a37eabec4607abff7287f812a50bbc3e6ab6215233f441c0045695b2c22022964435cac433a6c6ae90c538567574ea3b4769b31ae9848ac0451ef0cb396f95388683f95fa6d25f5167af4761f26c4705344bf1a69be2513435397ff905bccebc5603a3539f619963c91cee762ba63c974902cabe25e0a39101fdb00d5500573201bb5444045f56606166f83010c0f03c685e069c97093e76c54974c6127d8a06c2982da8c9a6e8179e0cb1dda4043d3724e1e1628a854ca7a69c697244ae4140f6bc1cd572219d0c0c4f7a77bcdb38b76b40809880ae05323d6050241903d29717349fc4aa7f70b5b395d84f5b259d096fd760978e2c8f477351db16e93d729207c6eb1f61edf588402043890143ed6849a965412ed63ac8c779a94925af663046d76398bd7c06a939b581874b7708d76c55f87013769211f982a886ab9a683985255666301c9a787d5317936aa6e7bad6cbb523746037d98987deb8cd12855bdfb773f5b24752990518a387413430f5a2b5ac77522a1c2b953b2da4522057635fae66f5d550c62b15bf099baf4d17ee9b5c0b0e45b45061cce0ad009c59ae9c31009683174383042d078a3c04684298da2452cab9cc7b5dccc3cc700c84b9eeb432058a50c94e396ae003642330a37a42870e75222e70f6b2135a6b12a3f864da287152822c9cea3095bcab426141f7c171de9d653083a0d87d115f3b96d60821b82748463f912346899dc1b13129bb5c93814c39b13c2e49a44d87187842368814584ecbe3fe9a1ada9794585100d41b9bd05d07711059dda9080da0aafe5a4ed28b795eb722a8853e816b8a0e5b447aba6266cbb7eb57837f28ea7f84f32a80b4cc1c548d89e9d5c5af19b59b83848aec3b3dc0c9bedc366d59b6f03271454433bf8460327ea8c41aa8cca9b6090a4a03959c215518405e0a6cfc980b7199469e0532212c2b5e24968ecc1ead8352684caea75b563427be1d8830549cf8f3c0909c3b9ee6ab10dc1b6b127b38e92b43387c64daa215a19212ee73333678468e17a8be6742f019756915730d797954b80e1101939381a24f654a9497e85ec85bec2231392509de45b8331ce1720940caa4ad5151628369f518c56547523ce681a8336b9db963052e2179a122fc1f91baa69a1542675b572b9660ac17f987373794e3c180a46478382d73114e67f5b336ac94524de37b97ce448ef9627b89e31d8272d47946ce95b419e8ec1ac6cbc108e712f778dd7a585c32d3c5b7f82070d5fe6639601b1f3fa373383c9c630143eaa35609b28db0044a444607d7ff7a5e53783cee0342555af8c42fba792cd7e0f5f0b57684e90e45a31052e25b7ffc81978e85db47e61405be651e18c0e70ee50fa922b82b904bab2c51514973b857df66e3587870d8ec8eff9ac22abd4717a3ed95ee7af7ffdf7be31db9a990466a989488130e5887a1759bddd6d6104567e7b54eabda85fb6e9be9d9d5f17e40537d1a3da82ece5b627b1f8310a9a89d12840931c4c16b579ad4ccca413603fbf390fe5bb8332684d9d6229f0a1d40412c0ecf1d02d6de2038e189488fbb8496b23943ab9e50876b9475b2a28b6668c172487ea5cd1ca0aa44852d193b285916b0e929bbed8e40571690943b3693ac0dfae8b1281ffaaac6fc928df47465c0b1fd104c4786d12066d2de20fdeed58c359ec8a63b39988baa3a84d9b8c68d0653c4ab4c1f58a587df819b2b7b593286ff0d5453e490405ddca260f9131b9bc5bd6d0abe3937063dbff860a2bcbe65c3a5f59700721847ad1ec00e9aeb29dee702b27ed57a7d66417c3a54e6f32743b11b556b55af9aa2f7301348406918d1efecb0a033f0915a9c97bc45b71c6366d81350fa2fbac529e96134489894e6e9b60b9a6447774afdb1df8e017950e3df18a3a98bff65f3a064c8da3afa8aaafe30160c1382c6bc62605112cb9aac751c079bd07f5e71b575b0b23bbf58df644050546782b7c29508bae7b357de6057e727607be6bc1d64e3c52479fd1d4faa1834c2e5ad198c215d06533aaa253633eb6331452f2349700e133ea01be5ba607852fd8c2ad4a81cc705c5564b5aa5da9fa3473d3285c8b4c9fef14d73652b8b298f41e77f7dd81d3c78f92712176cfd6ef87f9c38ff3b7a1bd38a823ac9335491701f786f83945291991d51b387be8276d07429b801f755d3622017849fafc61cd6fa922972235fd25120146619e82af739e14e1b5e526b08b9349916f260e3650d091e7d283f8c1dc3df83a83974ab21d43e26f93861609ab4eca44b484250492a96bba636863d5d3f942881dccf9c0891a21d134c39119ecaca4234c30fdaf4b451df274c0afe0ceabb6c53a90b8a1932181111dbe203410ee93ab84b6c04443c92b4b255e3f4f68adee1d2e151f33ea09b1dac382f0eecfe6d3124b578b8b1690ce0d3579e026fa9e0fc2ab57f3cd925c089df24a7bc8042b90a35bbe5c50964fc4db9a2006d1c38140540c92998838ee3111c9842a50c55aaa3479845e34fa5a7a18e5c7bd1f811e0e81221dd20d2e623a3f9983c22d5e963c7faf6ec2a4c9accdfaecd647bf9e7eadc71075a09b95d519cae3831dcfb8cac189093786d08b41e1142dcca7d18a5e1b7768fb7028404c1544d950d67a8067f08f0b5c7e53d46896057ef7e3eeea3634d1f7aca67de831c9b758765586f652114481046c9a0b6f110641304d5d018ef40f114218244177ef54aba3be4cf02b96dc587d88abeaa4be1f15d7f3260c8aeb86552adef35824ca6342aef7f6367daa56d89ac26b10db5252af010905bae3cfeb1af997de24f7235ef8dbd22b9f659089719c344800a5077acc3bebc34dcbd0d19ad43b8e9b3440ec73858d91ccd59798d97c894140409f7a4aaaeef28f6221a622429690d3bbaa8256545b13c58e274cf82186ca2438a0a9eadcd8a532371333958b927da66a3f258cd410a43712215b4f06ad531ba8404082e098bf91203c6ac66db9d74bf0a89a424e1454f0bfc99b8314dea7ee66d672f2f61a7304ee8f7bc584db19520d3f6c23ca5e7a933500daa4aca6ab891af90330a395a6f69c43dfe992f10234a3d02428921b939b5f86c840311c9056212b56a51d16bb97693524ea9eec80fb5fcdbba930ac7f9e07dab272d81357a37ea88df3357b966bee0f09744b41a983700f489ef871b2b960a13181acd71497b3eeaa6318');
INSERT INTO public.commits VALUES (4, '\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 0, '\xeef86e969d0609db1ada54ab4380ac27e7fa2e499ba77ab9dba9333a22a581a1', 1799504381882, '\xa30158c5845826a20127045820028e0ee8fefa94683a06c6cd08c3230f9977d636fc9ebad273552fad1d02aaefa05857a60158209389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab401902000300045820eef86e969d0609db1ada54ab4380ac27e7fa2e499ba77ab9dba9333a22a581a10501201b000001a2fad1c7ba58403a281ad510cc921445ebe33f49b948d102c4a546411ff884ecbdca36b09c952fba75de00a388db791ef3b29705ce939ecb49d7f16158e4534fe31fab4dd603010259179500010001209389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab40190000000000000000010000000000034b700100010001004e44c022783884747ce2e78c1c52cfed72363c895ae9aab7c07b49d33a71b557b4f605a81db84aa7aa0bfcf69bd9e7882e0894eed65d9dd5c7fd5b59f1a6cf10b76eee08c9804b7832facdd40974a0d17cc799ba2f2cb8b0a427324aaa63e647f3655807598001b1b10e06c353ea49c4989a47d89a3a86aaaf0b2a8066cf53721f25cca13efb1ba66a4c0d315bab1c537932158c48ac5a8a3e60293a0fea23a83ab4aa7bc05735b42ff08eb629683ae8522ed29d13d74a7725899f0502a44c030837a01f07c63556cbfb810427871021eca1bce80ceea860e4d945c9d897a59654c066286cb14b18fa13783857ef42275662645c4213a73c4b153335039362b213b07c587e9c3b55e0336c54d5cb0f702e6b6c5832955e1ac58b6e018cb6f9c3676b7586231d54ca20c7727b8918ca63e22bfe9661c4d3255a28140fa37e343176392251a38a46dfe650de0ba69e35784fb91683547d41496afcda105ac28dbc3a3d15dab5b86a21b1f20a26d7a56e22800d4451d6d20be5b7ad1778268dab7a853abd29577aced4643bfa891e35934c199835e78c6da91a8ed777d2a69a4059c3a5351d1ca4387ff9a2596a86aa5112a2e486c4e332c918c2c0bab345941ae7752501f35fda31305234a1bd1b409c0bc38ed38132dac339d9200f50102cc32d0ca8c3eee9bc587316a59b9bf9f569d7e5519240a750c7c2e8395d55aa88ea971ba2982d961047e0a5c413ca079b17991e641b8fa04bb4c27316d252bce595b7a80f5917330e55a660882f7149cd41711306c144bea6b8edfa97d27449142ab880a3165764ad2e55a14a8918aaa25bb632725b71ba0866b65467bb117b35efdb4d1bc76ea2823119bb853eba2592abc653c6c445da835bc58989892777acc262575faad65a5d2c9ccbf817e3746443a68c62347524a6ac90528da7955fa02819bfe47d2c383f5fb37a8fb3b1177013b25ba404763bb7a2645d02737cd678515572ec600fe7417ef31b39c09aa316b604de4686dfb908ad84c5ade01e01ea19683b8c650331e3fc51f15aab99ca3f93d2abaec33c01f16dfde5ceac645add1aca34306a222a1bbde539b74915a9d068c485132002565ce4a6a72b79b321869b1b4ccee87d2750749ba7adae20854c556cc134cdfb0c7e9221baee4c8b35093fd742b555311dd1b657e3c65b32fa95f431ad5ab00dee554432387982c18c4181905c543c0fb7caa2733ae8c4672035117cfc9bf8d7ce5f76b0fe7b39133166d98c09d9f147f3a661912319dea8076eba1d2d5c9a9ba325d6a46d8fd549c4b738d764b244834148a2880ea381b16c402c2aabb120197c306870f249acd49daf1315f6679caf4199f26c7acd4c86036c7ce69c1ce4eaa0ca23c7c484298bd1b1a45b5e22fc1ce582624c22ae7b5033a1398a98c55a0e94420accc0c94293fa228a804363f1d751f44a012f9bc50da13ea69c5dcdd63ec9c86293ba677689a667e606b340043b672c70b1a9bcb30b46ea725281529a78b8a0d3c54567a1e4696dfd5a5c4ec887a3d1580ae53f621ac704d991c6d570ddb889f67ba114c11efb4476092992af2aa034d62bea601a35ba804ca5ca05b78bd2c427411c7eba15a86ee68e4ed72ea9c204286f08411d82e21d46fc8f3c6e4ab4b622cddb237c41ddc1c254f4d4acffd746fabc4499e80ad0506deb64d6fe36655b8908f8818b41a7bc3169cf5a2144c0abd099eda21029195183802f2ec922f3b662d0b855bda26345b7bf55635885db10f69876265c53a177511d542b776b66b371ae377442d3547862d40d0aac07ebec74359733cbe78edab70048f357f586093aab3685913d18b6a02e356568f569abd37048f198555a2a4548c13023701c7a39dc2587b377b1087504009b66d4b1702a4a988142c6c91290936129e1c2c6916b4e4a2254796538ad6919054c6ab9581c8dec948e250d75421b4e6950bc0b34514a4f635ab2f4b36926879ef5e19f7e8099d3c614b4f09292ec18bbb542b1252805d9ac53b432b0a1a7db953f840784d7a219b3c277b9c77a2f5226817945e19ca04d662bee757c51c3cd3a8074b2d98fb3bcb5a5b3176ad0260bfc2297a5659547c213c492ac96bdb594b1b3e48d2f046644f2a6e29b7e50d49902c316a1f910cfda67c7557d6ce445c815766996925a8564e108bc89fa600752c142d731ba2ccc424c7fe2bbc3a5d2382b1884a7617445f670c7d440a2bc59ef6707f0c40c6151121a73b7235256a9865c0ab844c534c656e03407a35b9341c17cd497c1ac1c77c7c84f6c3d4eb8cc15c73f7158c76b67919c288574e84d0ecb8c9f403304f97049665bffcace44aacfc05903e262677f71b53ee6848bcc3f392c750aacc58fe4bd26506666798ce83824da59aa64f2b97df22684607b6fe989fe9056a94bac65935104c78a9ffc2346267ba7b77c9dacc95e144caaa207ad457bd08ba573d7952b601af8e60db4c7018654c855d321fec6abb3733bbf724658b2243bf111853313655077e1e29d6f0872d3387fabb215f83a9945b452f52763e19912fb36711a743400137ccf3617826032cdec4b300192d9cb4f1ae8337bc273e9315ddb18cab845ad45d5c52a66c35c3522f332aaec442a0f1c2efbb7752cd8ae71c3710a4713c73bcc6a394209a0ba014b9d5052513ae7038c2919170a5010ea5566995c8c5a7ad3c734c36a74dea7912fdb1a1a16c83878b7e6662ee95a848948b7eea63171366c6417bb47ba9c627356a0e7354f9c2914928d750984aa351c9dfcc83e51409a2333d7a0caa0f5101724a72ca586e3b96e0e135cac62a5f4734eb4e0bcf2b334210b303b1099de4baf71bbc550844701d08f787490bcb95c8a13afbee413fdaa88f5154e071014401617af5929fd6ab8ce6374b23a70ede9263d341467979f7f2ab92be6736c9672b4c646a6b48ae9d06a52077ea69b07aec3774225104f78330d945e2d7c5f66fc67da99c38c701f3d0a6e3868c552e4b71101b6388681418bc2950b6b3ca06d320118d3db59b59b02130a85308cb65937bca4a86c92149d33d69cfd5943619a995f4374b6e83c94652d01490a8f782ad75b8e9e283dacf04bdaf747c3eaa30f543a3665a0c92bb97ba35b7edb3b7e5403f8d003da19c65c89a4b64b756cc41eb4246014599799720cc29ccd5773cbf341ce1fa62c3fa19257054c290a48f3437229a945c3db24892350171053904786ea4c39a8c4a974a3cbbb636d8d67504c0ca86ed63fc35504ac6a0cbe7a76f1d67ce982468b532498d87154d785d9572a170c9ace61b0d51b8a6726b3cfa4909fd23155435e4cfbad36fc35362a45c3f506be73881e24fe87914857b89ac39c824bc9095eca8dff7db57484529aa55e3fd3719790b3ad5c4aed0060538815ce8d001197079cff3c1e187f87664c4d72e58e1b2b0d204c36e39c2257242b3d559e1834bf0f8fd0f6dc1260206b8dde1a0e87af3122f9f0f04114845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a6a701582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d026b612e6c6f63616c686f737403582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85040005582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d0658204c36e39c2257242b3d559e1834bf0f8fd0f6dc1260206b8dde1a0e87af3122f9071b000001a4ca4de1cf58400c827261dcc542c7bda96bb94b8ca9989d5fad3f961ccb33772b399c1e9a8241ead4b8c0bfa88c7fdc72f5d14d74bd5db2c6a163880b2262f51192e2f29efd00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404066599ca0d34226a70792d7f53b0213597f27ff523805a1b95a93fbe7554e44b1e315c4bc5bb23086987d2363d815f3dc790248d955f8f4ed388e12200b7306090040409f7468aed35ecc9f5addc3a78072aeb590598f1d55038ff8baa1bc3fe25404f0d8402c45b57e4962c5c66c18f26f3d47d62c106a7b8165f38c8810e479b57f080144c0fb85c4abe8b7d4cca592bc5154076964b5319ffc6376422d84f884eff942a21b610a054c3378c8ddd453c29806e997a868631f8d39b1bbe6a383a6ca2b09297a113f9790c8a8d05ad37c81b11513bb497a80e509205c93ffb65d7843148fc21ac4eccf1e952cf5aa040f651214fca42c7802148750d2089dd5b98822f2c6b996aefb31266bbc083b75ad9bba612c231c0df661af719709875ab49a3adc178284321eb2a8c249dc1baa49bd467554a5cbba7ad3cbfac33b216159bd9c879d14711cf5b0e639bf8567b917ea6430285e9090b0f5808527a785be011383e8c12c8537a34bbe5e0830a2341de5553a6d7568c59763f3f822ccd1504a612677dbcb44b36e1545972476979f0b05aa659fcf1b4134f25852708e2451bcb5329f94c41fff52a6530879622b8565e47d6f47c1933006190284c8c9ca71c8a30a5c5ff7f41076f800bdc320e5228a46a5b8a4786def1635d9bccd1019645cfa60fc4b92146c8e72227ff9685fa89a70db29aabfc17deac380dc61684397c5fc4b5cd5c3735581a64546292b177b33a3a7de0cb6d03614ebb546f170221b615de6b36a904b33419aca9ac998de15554575893714143f41bbc5447f87550334ba1bf3fb7abab50156a5a12b0567b18567ac6838045c205d62a7f9579f410b420b9171e6b6550602962e0267bc5a907b0336138c49bf7b423e783786995be0797a83d551f5336989ea7be9b6136ed302466a2aac410226da5a4fc2c15e1c1f9b63980a2a82eaf869791a2bf8e56c07637947db2b6699861a2b348ac4c0f1e53f4630cf25961491558cff656f2dd76572e70f2ff998bcd07beb617a57fc2baa5ba0788458397660deb330620286971bbc74f73ca85c3baa476b77478edad0b019843f951c15cb56314456cb8612168561b1bab37bddb4499490c3f74b314852c87a6c66eac070d045c026f341b6a1957f46270fc2115cf84fe0446f6827ad0c350a6d163ac4d7ae740caf5baaa6cd76a652788cc4915d09810efb93c58d0c21432cb5a48973d46b71d46a415f599ae9735b35d19a9320a3e52c53ee1bcfa8825865e72262a08f8bc0721af16f829c499761383e5b9e81d044d4f52ca8f584131c1973e13935268929a1c438db74b40b055c61800ae33558ea13170c6e06f50615647cd06922d8231eaf091a28e67845450900484e81c9c935a7b067a6a75220bfeb8c411b33b9ab5c99bc1a6d1b94a800e4b841f020bb21b7d8aa131c94461f600d6e6c2ff6d96222ca32752ca430fb5b03b890bedbc857a1805160959a9678e3f98658313342359b9f1332001c0247c97f8f955df23b31d6332ad83c3f6fbaa834ac66b9b977bb637947e5502757cb793ba4158a43bf94cad89b498f122334e293f73b573f256f3cb5215b0b3e113c0dc9c92577262d022232ec9c61df11681fd73d49578eb5c858a98069fd932892dccfa0435d021bc98177a527e617016c0fbb38369e8728dbe49bcdf0b7bfe3ab32029e85bc22cdda7d866c18495a7cd7fa722d2367c7292f050223ab519536320050a4452f5693a6d1616e6c927ecc0c40d35b1fa083757826268302a4b0b61c46003f0b2499cb52f4c0a5bd82ba7269264805739b4814ce60cd6d607464a7937c32534c16b420c38cab731c1ec3e5908adc3ca9a974756c11c7c8757401d88c21f3ed6ec3b9578b417152c4fe515b60bbc757404a972520b27bf893b19e36db725289a5a1d08b13c0d3cace7fffbc69e909dd513d91e805f0f04114845826a20127045820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ffa058a6a7015820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e026b622e6c6f63616c686f7374035820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff0400055820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e065820b27bf893b19e36db725289a5a1d08b13c0d3cace7fffbc69e909dd513d91e805071b000001a4ca4e1fa358408874ffd2a72f19180a815935fe359383e54f0978434de1febf8db7f9a297f707e80536eec6b12c672154352590c7e5ac93497bd48260b6d8190811c8880cbd0d020001040003004e06f0f1f0f4000a02000a02f0f00330ec8cc568ceabe8799ad4339ea1e05552315dd42ae77d28a908e74c12f957f70bcf694e1b8503a1428e6249a9dac8e51e0040409b9f863926c864ed11ccbcacf5864bf779c5a8ec6cc56988f0117e947341bffeb8ee5cdc36c4bae88323936e6da4f384ffd1adbfc88b2c16e570e48bd32a3d0c44c344c019b40f5b620d76166b2a808814f2a13dfba265339a0899ab9102b1dc800779e89c697a9050475c1ea40d346184683b0ab4343dea747784ba1f7dc694a2808814aa80e526804ae71d4c804628e286dea56e4d256217ecb6b9611cfee3436bc9cf07d279725520f2270a5e73a8e74b3624296b3efca93030652f646234820c8a9876b167c41f0816c8b85a7852c70d7c938a413188e61df778408bc08a300610db4c8d8b388f9e59baa6e50945c8cca4ba0c7db1a159184814a580cb77ce8219660da3a14c748294d3235fd05f7d61a76ae935df39704e137f0f146dc0106c6c983de70523d180bcd8a24ed3d808c5451a5f477fc1f389d4f85c82990d7016a465386096f176b1bc04bad916a1dab7ad380176659db41629a16c84a6c107ba1624daf8151958496c348304a4719459aeaa2acc5167305850a024662557f80e8501511d4ca1dde0ad94d2b4ecf5b1a43b22aa72000fcb00ab9a35c5f86653e455215c59874066a2a1285f21352d58a90b99c2df16a933c50afc6bbe0145ca2e369c00d02f74f60c52dc372169238b475206973323e8c60b108491654fc4061308dc2664bbcffc03c33b63288e81514c9c8b5a68a87a4a01b35494f0d82d6b58b27501247a39813f54547dd984b72b7b48018787e1ae38948e4e5b786766c0c0cca5ea22b5ef971d875626fed82002c1a7352b9b013395d43a3c152314f913840d262b33d782aac3a562b327798635bbac32aee6126cf315d9e65a147949a2521673fa4dd8688f44f1265763c366eb85d3f578da43bf3cbcb1f53722a935192c243c0844b5c4a37b819abad1db7b09593c66a3880c258f75a96d4258b33e015f5427b7b7798972c0a5b1c54814dbacc5ea1a3745c06528a593d0267e962e25e7aff68a9bc8938baf4541be0b153c708f9804cbec9b581837585916a2331892c1e3816d1c87620828d04498ce7050740620a468c75a0857fd154765c122e7497825794eaeb0b7ef571844361f9ef49b757c820a9cc04ea30efa005759b8a88e68c567d267acc32e29d6540b14a79f1ca030a8540d7a41a3a44bfa319578841381e9bd7ff45de7831ecc500cd5b176fb6017c8d624f90688a2759e01173d01249079438302333210e898feb0941124cb89f96f7d06929b68a4710538451893ac154c9ad92c3c033563d9af8264999432ca36a33f698b3e35c57cfcaab36a0568212030ba3986060947244b2793096cd2f8a0816ccdba479008bc85e83ac66af54258299f798bcc519450e5a3400e3a869465a08d90c0b4667f4cf75b61ab94e09cccdaf7c2b0e6564f85aec286626605674f78c3fbc9590508919ce9a0e85c8a2c6c6c6c121a2861a081a87a5d96982818a09ebb9324242d95740756b79da4b13dd5e80ad05a76eb4c20a130233b5823c22b7933278147055dd9883487da02d43a883d097803bba35c57207a332106a326c51b6793a726e375715899587f2015c34534eaf4b1f0a62297dba1af4349917078f2505d47347678e9cf114ccf12bb46795529e6a96ed60b3f82769cf655485ab54a5907c475835f7587877232b46b1a31e243004780bc85702607955175f69ea64b9ce8072fd2f0418b33536400a8f4babd97aaf5de592142b3c32d7135537a1a1db361e37ffef33c059d10be2b87a984012ee2a799bd3f763a6056390da85c1308cb9af3b546df6c480e1dcfedec13a210004040135151ba7ce0880b45f5c1c169589d7d6016b9f5a5ac0345fd9a22f7b43c8887cb09e167a53fccc3107332b280d9346cf01611d72d40246932e3e263f237810430cd32efe19879f6e2c6507a8b5828bac02d78ec9393acadcc1cc9f9b74842379ad9766c8cf42481a3915bd77d1f282142302a258f2eee2c2ca841609a87f4a5a0b573bc6c856bc8b832bb48ef4d6585d1902164962ff9c95f3e1c076c91b60c954c2081a10181590109845826a2012704582020c58660a7e174058a7b308a4a959d1244bbff1f02b8bb2eef0b2b6dd079f0a1a0589ba30100038201a401582020c58660a7e174058a7b308a4a959d1244bbff1f02b8bb2eef0b2b6dd079f0a102a201582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe850258203d69577e08e12be0a54050ccebf9ac7d1970277e7d2737f489475fb975e85533036b612e6c6f63616c686f737404502c6be0ed0a7ab2d6282e9b54ff9409fc041b000001a2fad189ba5840d404305efe18029bb000458b11f878534db0b1d9a341b190c463f1977600d45d6906bfd4acd135f37fdb423256f8d5fa9a4546b80d1d5dad08c19f5cb21fa400');
INSERT INTO public.commits VALUES (5, '\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', 0, '\x91911da4d85629be50a60276a25daa8a7d6766e0a79d9677dab2f8884bfd06f5', 1799504383295, '\xa30158c5845826a20127045820028e0ee8fefa94683a06c6cd08c3230f9977d636fc9ebad273552fad1d02aaefa05857a60158208b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c060455920200030004582091911da4d85629be50a60276a25daa8a7d6766e0a79d9677dab2f8884bfd06f50501201b000001a2fad1cd3f58400bc0be12cda9553681121bce781cd3d209a561dcae43597a4644268cb8f1030996cb73ec3ac27928f58c9a898de3ea69ddbd0f661905fd0558a9dda1be3fb500025917ca00010001208b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c060455920000000000000000010000000035a201802081a301582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d0201031b000001a2fad1cd36034b700100010001004e44c0f05852e781729ef46bff6c338915a504b46547a0bc4a578180a26eaa6383c83279bbb238f04a8452c17ffb974bbd70c005c2b0e075015e538ba5e3c41671321cf7c1c38923b60cc09be037b419206be213dd13787a072b699457645c7a1e284e8a838703c3c33b5a8d8e03ae00bc74d8e0a2b5617fa565308f2a3382d98971a03a2af26621d4901e7a0c89250a02c135969141d05b83c18baa3c8712922c37b0f72cb418133209366d288f51b746f99072cff95605d7c425e033442c2638c16391cb2bb816048c852373538d36fc5b9f4bc98b496216739e5d77a3fa0768091813145c174df47b26a4501a9413a3d5cdb6b14b159a09acb80a6598b7ea11b99ec3606a2151104cc95847781231198ba1c4c719a9f0aa9376f910ad8909a9e4bb423943d730ae8b3a430df2c5e004a0438c4bddc1079604c2f366ada28b3e6184251cd332fee383b472cb61a9283e958657a14560f52311dc00dc004eed30a32e885242bb0cdd693fc2a420dc3b232d317cac5b1b34faaf2b3716eee1bb4d147d4d62c665487792d2c2a5fab0f9fa3ecbe8606547920b16bb9a569590236a850cb54f481ad8f9c9448a2e52d3bb8d856fdda045c1637d22f858bb425f9af8cd84d7aec74350f717846ee433121a423323b092766b93b760cc95cd921a84b6fa8d25163f98644dabfc7c1fe8c25bd395a2f03a3dd14655605dd6a4a5c5fa2f0ae589f507c86f74b3366892fbfb10e859acfaf2554b86982f156c3b3a855d01c9bac7a8f2e342a6c49388d223d5d08f80197051913134897b89d93b644539cfa6bf257073e3b917f7581f815c9b0237afb2f714260337abb8603d016f37c9b033b18c500b7c5dba6d73f84ee2b086dd828260d5ad3c16148ce9ce11468bdd396e94577bcc174d45a750fa793bb5e378f6e987309b4cb2d95b5255a56d8c7fd847aff68b65e6f29372d141e479b133a87c0a66ca39130e73209bd23249aa842603f308a9e488ca2485dc116edf15b7fbbacea0f97eeaf72392378dc3a93578fb0523206240414b96755562912571b5994feb273b4847d5e35f0b4bc7d9718797895c6e06064af8070e130ad6053af1679a089a656df776d967227fc84b8f535d7d6226a6048b2788b2ec2c97e4d1c7bec10fe7ba89022010bcf08de7e0c28dd6c63a267a545aacb3360d73ab8fb0b773b329c745353511a901886440a69056a1060bfcb405d08b90f85a1f77855adb5a17f0500b6423abafaab2ec372360a4abcc23b0627b0dbc639346ca0b2a3961b361108bb02ad8461b7ceb4b12d3486cfc2ec77414457744fb5235482294413a87d5e6717ab207a86638e93526a6ec57f2d239e250b4a0f999d61a3bf46b41b441072f033ff5445e77b293cd1986ae5a7ad667646960402ed0338a8bb074522a49418a1ad84fde449ea1a537070868c92ca3fae7337a58847dbb87c393ce3e52056f4c3862e118483063c803673a88cc58ba69b703145ed2c9c018805073869610647107ac5f024c31a3cf955127ba51c853b6ae11d540d001be60d10845f17b29e1330ac256aee6c774b268149a169209c304ea0cd2419987c19dd6b90ac0860fd5201b0159ce2b774e568887817aaf0206196e3da1b32875a45bb230f240d25e8134a2bf164cbc6596001363cacb075e9a98ec51b0114adbf07c8a5e846671003c498e08bac1bb7eca8d8c782302f44d282f44c01d3978355480e543292198cbe0400c7e4430deb0599880536ee2426f4c4b9c9704096c85fc760d488c0d3ff727cd6807dadace0d8b0b69d11f93b24576687f92d41fe70b16e9d0abb2695fb9234c71bac6177c15d8658c193438ded282e26512aaf1c4319a1f49cc412f969a73e372f9f8a83430b0342a62cd549f99e202b9935857f934dccc00cc792e08c153eb800ee75aa1e5d12cb32766b6a644b5034415263d0e4ca304b50ca6e174489590edc9c795e7737a949e62ccaf3ae8a9e5c53712290420da71e635a78f08133b790d013a215be63e70c06caa067f2df1acda736dec76432f85aa4a9a8368f2cf1071c43b287d36a8122f523ca2e74b4515bd8eb8c7aae3b9e33c6f9afb2be97682dae964a2e79cc203513cb50b14861ea0e36c07d560ffd11ecfe450ce798c7f721691b1c84ebb412b15323dd8540ca31f044407f745a564c7a1cd6178ab14054dbb5428406241c81ee7a27692fbac27d35356c71662f36de10a836ab85b3a40a2b3b379e01c0c9827883df21818ec805c2563b8307a2e62a88367c6814b729b47351d0528cb01b9934560b1ea0ee2705f5200157d616879cab8d570b47929433a3068213b0119f350dc1941f2d17c8acb2d81256f2ea29c5131622665bb8f90486bb3a247555283c1a70795c7f5a4a5c37c8b58714384d02208e862671b56a856ac3c8044aafb061227296c2a783021049adc2acd924a7b0aa5158860d9643bf0950568587041ea3af61920de938b8da892933715d6047d4e81b93402bdb62669237274f9fb537c8766a6018264158ea643af3d2a9d86323a3da8aa3bb157475cb7f418cb02214461cc5f03f93d3883ca9dc770b1f784121475f8c95c0574a381d5cfb5e12972228f482071873a7482a372e53856642930f7a2766e328ae5814cc54abf12817cd33200ac945423f122c4254437c86dd03801529b65d70a3a409a8796d15ebefa82fa518b1bf75cb880c45fa7544bb44d1ce3251fd17d3e8083b4739b1d3b7b37865f33e00175383889ab0553a50ce7dac14648aadd22826ad524d67949dddb02c51caf85e6187551279a29087668205c93a163206bd5b3bb92e3c4dfc99e14596ee6905fdfd73ddf3642f8c6ace2c00d41090f4d76855e86c1de326b02332ce2e66858f08948c685d0f10c87f496997a66fdf1425ce3b281cb9f6d6108513325a604ba9900485875341c312484704ec5ba7ae9929daf9a49feb374160831316602cf895083bc3d9658ac2e6745cf6b8f0c304349d149c874b5db06a354b2bed9940f79ca7d3b2528551b645730a8f9b90a5fe101c0590e88f22ea2ca5312c2711e510b6050732454890c4c7be38b11c96154a15cb1c054491d1c3ec663a487e621f4708867b142619a8f63016797658c0ba39b16259e2f58a9388a7b30a49a9d865fd67a5541201cfc052670f247cd76686d00916476280d273db0294f731702c69a04507b22880652eaa8221ac945d434b7890325dec25864f1642bc1240a6b449a33a7a1d4561af595f8780962fa68e61c9217645f4fe1471fa088bf95961501179304500e7392dffb9099602fb96980db20b3dec0819b7b37d3146353e013a47c21f3ec6d2199b72a5c34607c7124ea96d500bff720050bb81a9f4d88c2a620d3583bc1cd3083c909d9ec658629573030cf5323e19b953ae275e4fa2c2f170bf77ef1818fd8276bb3935120cbf6bf6beb8947b4b701a8910ff8d6e07c6cd63937f9ed39b75dcd30d591c7edf0f04114845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a6a701582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d026b612e6c6f63616c686f737403582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85040005582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d065820cbf6bf6beb8947b4b701a8910ff8d6e07c6cd63937f9ed39b75dcd30d591c7ed071b000001a4ca4de1cf584042811b3aeda1efde47948bf8baf1034ae364dab380bc66b893115d148c82b0f7d5afbcc567dcb5bde8f088210942e76dca020a97123d595c37b9c77c92d4320c020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040725165649156e4ad5014768fa1b7e676a5a5f1f43edb40c26116317406f86476be9c60ec3bd7326874ca9510c83eb4f02e3ca626c4e7943b9917f75fbe4779060040409ca4dc05e34e4fbef727912b8b2050578336db59d2df4d1ac43f739f5d0ab70d5d34facb781c59e1ff941c2572db44997b370a6f2220ba2c90f23a37c0657d000144c0a1d7302f319362006600968a69953017497537914b4cfac110c841dc945fb2ea6bb6927c44b25acecc6f5a354b112aa15629bbc10180b2016709f4534d67cf52055a5879910cb3917ab9a0ca9cb758335e4da103da811184ec933f8480aaf336a90b16b447bdc25314847c15a10a150022cc12a50ca327395221cf4296298297c421477771611fe5f214bcbcb060a191b5e5615974898e674f441c1f0a0298cefa368c42b145b439b1798e3bebca75ec687d381d7a5a589fc6921f1235f42b86640843af9401ddd9b232b11e956044a2a01b1adbaf6540b7088a8bf2f453b114cd69a387f0ac6c10451baffaa192224bccfbaa306629cf0731465a5ad8ab73ce2756fd27258171a509045eb05217f418c651f92c272a95113c2eaed69fb807151bbb4a4a2511e6325619a2c4e8bcb6a0810f588769b0f23dbdac14252174d674154848c9eb14c9495b75fba779bc87b638f282c1b257065875d742b41db1bc2678a1102bb1796bb263bb7f5c952de787782a59965ae5666b196b1740222da314ee170f993b956178b776c6c7676b36992574a93c36def4513ba20abab27ac7fa2cb1c33ce6d179bff15013b38e33c467ee074b8885b1a47a1c99dba51c4c41868c67073cb610a9a7d913a89e799183f68e5f236dbc927035ca78a80c30bc85c974bb8338026d43a56b3ad953ee9478a5d0c118f119c7b62ba38527896826677681a10075492451932797f2d3948b9930f4619a10d14081c632fdf6161a0a17b9422c5011067a2673a274b54621949672087abbade869248087a84122c09c29472e3585759c7527875df1bb5ddd04cba3c1ac16686e6e47c29da01015747681e0bde55839fd945f834c444647bc86a1a2689a2028056369f39d3d962c01b70cec8aa2f6babe2c49245187033d8c598a580a884bb4e9d262002a35c3255c2da8be5b6445aed8c3b4e63be2753f3643650b6717648682c3cc6ba948cc8bf33b6e720ea4a89360b4a2f3f1a3caa4b785e42c81088f124868334c59a39c34d87449418a3c827c5eea27bf6be07731a37b13f8100a0526a9ba85ffa95053aa799bd3556ffc1489b4cd9492076c1190cd0204c116115de71d1c6b0540c3076e55139e060ee92b3d3267a51fb4c85b401f660078e7a707ba523f84d657a1f3469d9cc94c7b62b9f225df89482959425adac9ef27c61c2c50c99c7b591b57fc53070ea771b59b0f11750baa21a71d2844c4a5b6105a809330ce261597e93b0f07e63d3fa3071827a94b0014406a984eac4e31e40fee5286efe41577fc29a3d014c5e9a989408e5cf126913173f0fc3f3ecc629567ae9845152bf5b3c5676368a624996548705021177b1e7e83be2156af07a924f3629fcaa2afa0fc525b81ccb4209ec613214df441101c06c390a45467a81122004956ac835a7ee9b0a9d7491ad772a2a2728d41d6066ac1b1a4b9c7b0b622c6fa814ee09f29cb537ecb5552378b7516388d948e6b1576111054bd5a0c382c22b0568eb7b43b1882921de69a8afa7b1d5047bc0b86937048f325362bc25400776be5da1aa7fc80177b9f85699d0b32ca65e4985f765b2d7b858a1579c2b0b47bb9180a97c422d6932462652d3b770f8309e7e96c737daed8cde33e040151a56f8614aa81c9e98bdfb7471f647e2ba2837d088770c72ebc8ef8b08deac91df537c6a75feb075151b2a7c972b7fc375c8c6e2026a89d9de6646766374e1fe158dd58c66a0fb2c1f190c1d4ad65d17682ae1153f0f04114845826a20127045820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ffa058a6a7015820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e026b622e6c6f63616c686f7374035820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff0400055820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e06582026a89d9de6646766374e1fe158dd58c66a0fb2c1f190c1d4ad65d17682ae1153071b000001a4ca4e24ee584016d132ef1636fcffc6391e465d74a900077590efa2246a6a605145befaafabe2e52183e5eacad5007d7f269775e8688cf5e03a1bd56425f621a495806d53b80c020001040003004e06f0f1f0f4000a02000a02f0f0033045babe14d99758b7eee37c13d9fc6fb368719f7ea46aef90133491269baca4b1e80bfd6755b31f05ed9517a95ed13bda0040409950031ec6fbd709003c4649a8a13d71bf5969184dafe1d59297940ea20c8e6855a026e2dc712939e2592f4405e670acc4f4a078ed8dc7cb80c57f46ca32f10244c344c0b1015db5d0476ed56748000b7783774b4bae65070a7a8cbcdada66dbe04f2ccc34991229e339065c85744000b479ca34ca1b330750953a05a342a62114c17f28f85650e281b54237e348a4e88c713c329d1dd315a2d86224a4c9aaf93bae245ac00a99816c025a5759ff61a5623037c109a84f8c3882d10c85085c7b54146e3b83bab9a3fbc3057b370772737d4f78c90b4b5e711c66d410b5615a2555354015c3061aac0ce49c0cdee4b41f0c2d16a1709e231de275aeede51f0fb225234bc1db2927f685b0a6083e129a0f877c42aa9a9ed1b9b84a20a0b0889cf8107fd4f63b6d66352540756b527fc22280a46abda6cc7a72c76556824cb100a3d086aef701436a80ce59e887800b5dba33cebb819702325d5144b4d3f5b02ce17623107090b0599f7cabb6a70d502c02140692b0358bb2dc10f634109d8546b8a1a75ee13db236752b80a254404119542b1be914fb8784e0bb736e89c6f33a54329cc89824140ca5921aa62f31e91a06a522655a8fb3b75c1a336e99fcc100c79e59b701967bc818437b93a136674a2ced67a0af741a1da487aff32d566684d1f2acb1349153578ca63316e1c51d576972cfe94ea299b910071aaaaa61dca822fb654b3ad12f69304fed44c69d79691dfc57df5131213583490c43b4f4517055aa8c6a391284b47400a36fbbab4436550ddcbaf3512bfbf1bd518ac52da162bc61c13a646c2cfb5956199dffa6289aa05e15985492f540160c6e88a075956c5bd2595ca0ec62baa89747f595ee5709c4cc823ab7192e43993a98a29350762784380ca52b514003109b9883803f1f9ab1d40963dcac2eb01797f9c2c98c1908ffd0cfbc9aa647fbba2fa68dcfbccdd7e7751b9791d3aa33edc83db5ab5063d9c57db687a247a98607a327c27dc20abc05c28f4d1b951a1c5c0bf6689febaebe2161c814bd82e77b78f00a0ce090e175816de2941b839eee568be1902d5cd5966532bb3f83c89990a0b93231444242dce989171c510393ac912cb7af3a8240f557770217305a0f431149d60a95ff73a58b2b36021840ba5408d9655edeba7c9b06cc82fab324466372a91a8a710106469dd1e6a38a7bcbb3818159bc246d181d0ae099f19078202274cb8b9e422083f81208c2600ae5480bef1963536b984f3711fad53b4be896c4f9121152adfc3ba4d8c22ef9869d7d8ca5c22a831a549845a9941ef3ad6a62793cc10f333432d4569fde0589facbc5c785aecd4985e1654f790325602959a319395c00a235184801871a0723b10c579fe05a94c9b94c7da15f1fb9b634b57bebe900658b23b1640d0f2a472b81293ea86c76a860479a7dfde4a7433c5033541ad6d57b0f858f8919747635aa7d638ff0fc4039c5a19f478ca3330afcea994a824951f822f36c7e89c58005c8c3fffb3d5a8a443b70b1fb5885dba7a8cee1cb6fccba6427800475438df45b6e1794fadc9a91436a02ba860e5aad41c99920fa856a65be8e0050f355515613186d24944eca9507b29d22c66c66d6766c93541092be5e86c125c47e8c93a550dc57f9c14e37ba6a040c59b1ba6a0c7bcc356b5bcc29829a422f79fa8c32d7babaa0b1179635af541bb951a3398c7b8c0855e905a0a3fb5ef4dbbe96b20ac192e3275114fec16ae75423497e15873f99da688ac96ae2f317b9d4f05ab4da24fc18a5f676fe6a58badf4327e940d79bab623e004040275008fdb82060a50837fd3447f16021c1b9f0ed80eac9e16576b5c124cb3d12748c528bd99344e26615b5e436f8d0bc941f0757a32aa28d0473ecb180c90f06303c4dec27e3f52d211c6e0c7beca2a8c3b0767156e62e2ef24ef89bf7dc789109fa1ceff055059f99e67d2080a1f753a5307dd7f4245c4355a1792e1cded302740ce4ba0c46d9b6ca6fb15171733b9d4cc7b4436c18fd0ee09c0ee797135304f5d52081a10181590109845826a2012704582020c58660a7e174058a7b308a4a959d1244bbff1f02b8bb2eef0b2b6dd079f0a1a0589ba30100038201a401582020c58660a7e174058a7b308a4a959d1244bbff1f02b8bb2eef0b2b6dd079f0a102a201582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe850258203d69577e08e12be0a54050ccebf9ac7d1970277e7d2737f489475fb975e85533036b612e6c6f63616c686f737404502c6be0ed0a7ab2d6282e9b54ff9409fc041b000001a2fad189ba5840d404305efe18029bb000458b11f878534db0b1d9a341b190c463f1977600d45d6906bfd4acd135f37fdb423256f8d5fa9a4546b80d1d5dad08c19f5cb21fa400');
INSERT INTO public.commits VALUES (6, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 1, '\xbc51cf87a093b56872e0f0fce3d1c67bec079a168f7f803f2a07b04c9b7fde4c', 1799504390879, '\xa20158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a601582032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e51802010300045820bc51cf87a093b56872e0f0fce3d1c67bec079a168f7f803f2a07b04c9b7fde4c0501201b000001a2fad1ead4584070013cb349f47c6d5cdada67267b629301037f113bee590c18646613c8c3652cc538c7efa2dad580ff50de584bf4321abece0d9278ed5dd8b696a328c5b8140002591a31000100012032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518000000000000000101000000010003000144c0d630447300963ad07004076498da5555c451ea5a7587d4976b30a549453a0c39a82c0b4f0c44bb927b1a59444bcdfa153c80638ba7b5e7dcc49b268dc544bea87627526b32e170a8795540843228a7e8bfc0170141222309342d02dac0954314b29b0a316518f676b080fc3a1db3225d598c791c37c6b22ff4e238165708ac3cac65ea8d915a6db36ca7a4158dc59b8e4c2182e8244f7acb07d14c822eca3ea9aa802770b80566c68941305f546ec674b8d0b0cb439315e1e1208089ba0453c7dca1368539c570d778dc8435f3c17996b42286272ba13b48b653843c3c9627068217bcac6476861e00ad5aa45b34a198bf732689f0be3b89264002c55b37a5c2041cee852a3d06113c0b861c95cd2bb644ef10ce0bcb3b2bea1b2dc84fe4e97418185487da0ee311c26cdcb0d1751956144de7dc83b9f45a004561d9f1109b1728dd6c0c1da921e1f89c3e17c65c5b47cfa6547e68644850473d8b3c8ebca4bb4760a7cc3eec53b98b20119593bd4423c9b0cc6514019a60a99b1a34952eea7e6388908b908ce5b8c0aaa0978dd57f32d88a7b339b4cbb109f39a35f95229094805010c9e4245a63497f273825f8fa140905a51022c9c1763512298a1e6b358acb7f7e6ca658a1573395ae36669ddbba329fa92e01d407fff647101622d25a30bd973477640b453c6a1f911a79810ab767aa77d99350881f0d48061ce40a91d36c529c59aeb5062c1666b3fc4814e28b6ae1bace31cba472894138bbd692374be2cc9d57c61afc9396675036d0594609bb9bbb54d15abcb279a2646368bda42cc500c29e7284714008bbe78e41d67a59b76d3de5c7bfa2b904a7bd229c50a306c967f47a519a9370bc461e9b9ab74792dbd233284ba53a83640a86345028823a379142fa5d6e1078f9ebc5dd7154a8919605317b3d4b89542476ecdc6f32935dace4aebf8680e388181b6a2df199a5dd497028e99f7262169398a1985c55f54231233975fcc3b23e6ab1ba7815eab034aa7423653329b3890ae4f533abe1a757b8a9647c3ad4b76cd41aca7600617181a7d5caccd3821d87743740a5182d2085a08a99a62976722bb35172767aec39bc64a666d68d298996df3572371b2b6e96bf77bb1909a73d6601bfc53424ba824a724ab876633e79bc1647318a66669ed4b4c906a947de1b5f6c79ad6dd7bd7911b09a36474988223509859d520c10aa5d955bab9dec7d19c0686cac33f361443a0906745b238e67996c3cbff160644a50708239494b273f7d5034cda6a65ef5c11a19595bfa900c9ba84af7369678bb83780cab80842ef11e42959dd2c41650a347d7441b169657cd212266c59cc6f30ad8d46560b624e5070d9aaa9e13eb85d9e723d7545b87326ecad0459c4b6c5acb03ad317b06c319d0f1c5543010ebb0385545ca28941b1c9b2955c1b375e52e6146c5b101acf515644390c9f4f042f4f42dd8e3c51d347e4b273c6072be7858ccc05a6edec273c319b3fdeac43f926099046a0b710127588d45304b41fa29f95a3395e95d13b99eade093c83621aa4285923044e529157e102f79174fe0c60d72834ef2794047a770c8acaece90c8bac49d6d46469dea2333f70dd10a623d749a641e80e45db45775a3fda1d8e251d81992b147b6e52adaa5e7cbc5144331c5d2ec3971b4e509ee68d970ce86c189e1774910d04308a9e7b114e5401e91f9eb2820188bcf238687143af83b613a8af12604fe98153823035dffd51d2ff75211762ff0f04114845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a6a7015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c026b612e6c6f63616c686f7374035820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060400055820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c065820188bcf238687143af83b613a8af12604fe98153823035dffd51d2ff75211762f071b000001a4ca4de40f58408a7e51c38dcd59cc3e3c6b8adbc2009dee074962670e354305fda6b0016710f61ede3391ebe1069149a10340724f300a290ceddb6473705abaa3317793679f09020001040003004e06f0f1f0f4000a02000a02f0f00330f96adca21045f890ce67734adbf09ffc963a3b5ed4871bd5f6fe3fca0f2efb1ee763bdfa211a24b053e92d7a3f9af532004040bd97766f92b60fec3ac179dfbacd853d4d93944a8f9e310a49805d56b19aefab7aa7cef025b34d0a3720b166d9a035b86672368e25e5bf0c2e986595d9f39d0052d044c0264358679765465822d782b35539773f21396d375737bcbbc7db5150064faac20a9758b461c94aec84c6231b9f12e9ca46d0be52bbb487c321a5519ed2f6a358e50a29f91d6a1c091eb973ce2069eb480d4fd838f7f208191b0e605976cceab1fdd0c05ff491ff30771901b1c1bbcad0c53fa9879c8fd80d30ec37e964136f32784eb87631aa2e6ac90a33b5a617101d413c6ffd8737797c15dcda578aa585c171391df658e53a07f2ba93c03431ad36706c158fc6d2a63e07afc74287efbc743473b45a47a57b5789f2a694da37ac44f940eadaa672b4bd6801a59152c221b0acd131817e873f0f65311b268e25c108c3a490768cb8a6670a5640cd06471bab71390ad11e9dbc4dbed5b76d7443f8c0348d35afc65a4edf926a2810b1d886a17113a1d422499ec05321b6b35a2c13f26baaf08a3edd5373c2e6c015b2c1b2d273cde2678234c8105307582309776b88e58968e1c26448f18657b8c9e0853358898136c01578d61172a9b0193a1e41e486032cb458564db579782e1330dac937ebfc0761680b289c650a9810de0715afd5b050575c2c033e59762f3cf97c04e8364ea48781867855a1329c5168f784a3a0d06a1138b84d63c2c5e860dc823c38d063fc91966e62c247ea502d0a53bad892df8910c9c24a2b1719e777b7e3422e4e1432da63b96e119813ecad7d71326c568cfe1aca7624b7b435b5cbe9685f0078ee86b0af868bed5887b27c0addeb77e608b882099495421d44d46fb95287b8dc555de05cc64469d771cb181a555d9129db22630b54ca26300d9f16b56ffb93ad13626f73bc4fc15a26dbac590498771420832056e51c209034c60e328518f516a01c1d163acbc8c47d949aa4be44459440287ceb7c2efa552fd03ca8ca4d3d673be2e6b9da755bcfac3c9926a5bf4c1ea6846cdc2b855159210b56504243a793c638cdd1b2e839545d736b851694c3bc29dfc790fc37aa68d49ec36a9235f8a70818b47ae9151abb1a901828de39362d946b620500fce73932a87fd3f03972274639895daa82b16e59b784891eb58422be8b5380b67811b23805c137dcec8d227550fef93720934c1ad371b057277d4a0206868596744f63e99cbe1b1b623c67c0ebc44ce0951f228b1c48808211a32d0906d72c8995e27da8217b87f85798816872f730e0b8abd36c742d9678c64671a3612a357887c9708b432222449c7bbc44a771a537aa6438af906525a34862524f4c0711a29a16b3e46ff705d0d2b246b6f226d4b34fff8867f5b01422514638eab1a48b67e925b98174899b109b639c00a8d0748388b9afec9ce4d337449b9655525d6a5b2686b46f9139a385d554895967bcc5cd7e1c7ea3886ececb2197b2a42b84031da108d5f48cc6884c813571b9e9a302149a1c87bc6987489e17c0584b962985574b489082d334bc07c6ea88420fa723a0cc8eec757b6582aa2de97f8e869270e875cc4085513bbec7f738c4409e766ac20793c487030d78ea70b729c59f339b5d7b25ddbb242f009d84850e2ac57c83cc0a9e20927bb61ac8e701f03994c5b4920832406a192ae43ab75680c39c6b82eb96c2cf12b05da23d06115e81034ca24092f8b62d68a0142ca894030928b12782c74998fbeacc3a48a4949e052cb17050f35c5dfe043804ef25bc8ac35ea15c6a6e08d27e709184e22c2b823957d1056ea87bd4d2d2e97aec212a44a44460f9182c8e395ae6348dcdc5c378e6044648a39e55f971ab3a3f5bb131b117e9d5e1f2dd80e30d402d95d2df08b1e2d3d48db128a6faae226520abdf26ccd9f499718a7bd0d122fbc6eaba8b2fe2d3ac102e03f60931f9a636658732749f599a230d7d201f19e596b759b5d72039e2b9fc75d0f1b1215d099e1e42b39cd0df20f690a6c021dcb004ad0095f6fac48dd308970559c43e7aded72a102c9fb58260911c9af6a9ec6659e9ffe0c1891ee7e8a7e60a24fabfad721d7fa90ea95af6158ed76057f1d3cb9feddfdab99fc660595fbe6721c557c227cb75e55223b1dd796d26f33e92dc2bf7a67a0ee8862d750e58b252477ec7a06eab38c4c657ff44bcb3c4addc5c9e438d118c2529cde6042772bbf4d339bb834ee717aef7faba28df5a4d2f0ea62a44a898f3e0de023cfd6c3157132ad5b05edfcf6638121f84df0d85c82a68ef55ee47d18ba43062b1917a7d3c967a698c3169c4931a1a1eacbdcd9cc9a63bc0482d82e639f5aea33e1d3e552b92b304a3d005dcc5633a1a06e052366166133fbcdeccf0d3f6c73b2eecad4d39c35230af1d59c86056bc1c24be1491cc90fb2c31b61ed38b09fa2824a50b3743f102c077760508ed768b81acca9b70235e1ab6d55022d64975e3c5e822104a9a3814ad17d288d47ddabd557d0ddd84f68890b26167a3d336f5049672492d622f547bd1352daab20c11b16e5dfd23472eeb519728d0fd21be588ac58d86af332d1d59ec46caf5ee4f32985434b83a1edd19ffca82082c5a561463cacb25bca32c9affefeebdf167ffb166d71be09c93db5b8c9eaa00595242830262a80ca7b5c5d9ba845423177970799c45215a58ca7137da89f56c7daa364c2b45bd626cb19be879790ee4724e019fe0c091edf4d67737abc57acc39e368142291206a3f6718dadeeef494153d04f381ee2e78edff24919d79aff81bdb7d940dd0ca5d4b60cd37b0910e6559892b188ef5db6d76a48d209d03731a09ace56fdbbd4d6db6aa61317c999419f80cb40ca8e9035f2b0652db542e9778a71fbf3fd2ad48bd2c2e9232bea5684598dfd33a4e115362ff98e47b5fc4a3432948964330d13be7b0663eee17a3cee616a4a23decc952b8248d889aa368f90080b0a3794a9b58b5e32f923b413fa5689a7cac3d00cc528fb3faa2398db57f24329d2c1ddeb1eb62fd0f01b8b90f29bece73ff5d5b308fc6e415e54ac533a16055802413a00f263290cea166570798a14a4d7d7e6fd6c51bb2f338e66951b59879977b55caaf55f5577372174e0dfc0d4358cd0506b09bf93530b24b2df3d3165db170a6ff96b06aa515caa7a13861342a0239226b77a7e73d70fbedcdf61d6080fcc3b6a8a6d1b7a56bab1298b62f5afd7800d40997c15d56f8d04f1d1e69e1d9bb6d5d7d115b8cd9ba8de8c6afb06a97bb558a15f63f100585bfd80a978172e8ab5b023c5fa8226f4cfb00916a6f70d85be2661320e197a0ec3a37f5c05d39d2f51071dcb9ec21c5d984a3e2d7a80661d37b0c61fc04d6db67a39343f0fe84231ed12b239ba98407fa8eead3a683f8fbf3dd8c62adcb4fc83d40409068e72e49dd4ce389cb5cd35a65a3b0c32f1113a1f39a3e5465a3b55ac3ad4750466d0b126705383751ccf4b2ef4494085c2a87323c2086658c3c8c04a4b99d44c04a037fe82095c4295636298104935de3b86747b46db797004df3af557ca6bdb15e00850ee02bcee125126d306d3e3c9993b0abd2d51949a27afbf754fb816ec12004263c3821f905c65c32d77978742567dc2791addc4bcef05e3465c16bb69b08592952815d7aa76e3d537f663a33f03b9602996609d60aeb6961477659b63cbe74e862c5512114728c5081bfb93ca2b9672657b5090bba1eaf6694256c582d82cf790a413c0351c1a61d7863c571bc7fd7803c7144b7a9c7014c96c144a564a5829ea7d98c8e42a86e3c5fbd333fb416ae760692467a50cdb4b1efb4b56d062d4ca31a3f527a7ea09de8b36dc4351b80b4a4c7e3149f1ab1c6911b92da2669e93b98d33b3cbb7a9a524e1163b4121c884ad8cb124a8dbb5362d780bca161aec7f96c43ba48421490631a2d6c5797c5974fc23131dcd99593539567d74fe446910c803ff83c76d70c6443074693760652186c2521693647828c1b5512a489edb70d9683bdb8097b06e344a2b6a6f3cca794b938c9b83d3291cb0d6062e66915827a0505444a04e264cf7a49cb0ba64a2a9305f99f98d1c48b28143e99212dc1412a7b46b031c173c68ce848b7f9b03d3a834fccac95e0b26754e85288c3202866c10d2110ad740f58820e1bb136979c7db6321c927a09bfac985be23e1ab6169df1087c34439449c2b7040e08898b51b00b5e7010b9330cec8983c4f5384ef6ad7c28b23ad33cc678831a622f1e829904e7650a71cef5c2c91b668cd60406cad64420d7c20d0bbed6f8708a47b4c4a27665313b98811ba017c4fcc1ceda7821fff56d38880d15a256cd28a2ed17a66588477ea8b2f68a4be1ea07960c35a8f906e33730db44832ad359397183fa8a46159cc14061a68dfb9fbcab3098468594a0c7e8d141846c94f12cb97e098b00f573e839bd6ed8b7caa554c97028754bbf51d96c5ca87dced37d010aa9ff82738de2474e418c6a930e1fe412a46c330134a9b886051d01086e65add0d26a79a62f4e93c27fe9a742a0519e46865f03463eb9593ff393b05b0646168dc33aba67e216b2f4be96b3cb3dd43c98745c77e96a18c1872323c0fa73afeeb210530a2c384c42ce206541e706ea064ac8b042a4dcccfe4ac06d733702002bde573835b4250ad65852951729966874c14b2648955777966f7c65cf04777d30a2eb5769142792fa5227ee24b5c5f4200799cd1adc566d67bbb0d80b267b5cc074428d1b6720222a1b83984e41a48ed8a19ab8c97578219c65b5e7e1b08207cc87735fc440b3f77b419df74d0416ce5f63786c28c2bb1110571046eb91cb9808b111b04c1b66b8be05b8df841a3da986ebc6b95f0c49659591fc9b0f8529829fa3015abca67488212eeba1d3a22526368245166d0592368fc5ae0959bbb40b5f91a921414199eae28b063099d0e9c1e1e3cdd6f1243b8b46d9584b97f45944c47c6dd290b45900f8cb3144884f5bb8bded4b0913207c6745697253b0a121785ae27d26939ace8b230ab2cefd136d8501a19794cac1219c7ec10b36597808134747259c1673582bab760d981e6ffbbb5ea190d4fb57b251475626aec1187b870a94b7b04740ac1f4aca802dbac793528991eca7974c56536f9b6f9be832ab0fffefe75cd1c0271bfa8845337fdfbbeaf856415699efdde9113f543005b8d7f56a8ed8431ac5e6881004da893c48eedb5607042bc5fb2f44a44460a6ce2a53fe31b50c9f9998ead28a915a1fb25f66e6082eedb5b24b1f90bd0adfbb643ddefca7a193341e5d79326a18bfc11f0438e46b214453a0594622a0692feece8c4662c73e17653a87ad842833ddfef688e0b55b57795d1ccbb902dcda67e96a2f4b0309801d1900c63582e8322d0f8bc92a805fc3968755f8f22ddd034ee4301a0baa9776e4c1dd0664cc26cb863770ba5505a5871e841f78597814f574c7832c9a59a7dc6c2a18566ae57d144a62bfabb0c32e7d3540f4a5d28c1e3cc96f16aba18499a2e679032fe94919d0e6dd543b4e099766266c167a2369a4e86050b1f0b02dc53074038a19adf8ce8dc10075a21d076f37cd1d7a7307b4359f52cba2ae0f94f0744eac49d557c83bf481eaf2d8e1b85dd001434abd4d9aabfede51b8c9bf567b423fd18cdc5fc592b63c727544da3bad40e9e201ba443a000b3052a6ae2a5306846f895dc02ea885c328172a2aeec88685751486b1c1fef26e647ba1aa4a2b9decdff06aed40c35d4b4e056c843ba4eb030837da27b20c990f64d3ac97fa5640a5443931c6e1a20c29656f34fc62c100fa90ca53971269eaf5c9f97f10db5b40e73e5649211f82d9b4c47a3bb812446cb1ceac5e06a4d523d68ff270c8aee7e08d66eaab5bf504f3cd4d446d25f528e5ebaec92677aeee66d7da4c70ac1557ed891e1b5d4a1c43d7b9cb99faa1fe4b3339b4ffa432002c3a7e493da93fc343976637700639305b80f5cd1840638c147d3fdd45df0523b65fc71d73adf89fe6549b698fdcb9c189f3161838513046d99418320e8ccbdeb4fa2b2d030d645641e4e09689ecd75705590add4abb60f97057d7319f9bfb26dea823db38e4a9da6bcef00606b2dea0fbe08ea621decd187ead63376482a9aac3a65b7b03801049874902f8f6ee464ec546fa18d42e2e300a44fa69f21367faf14863bfb273272b9d6558e791d04dc85524c2dbbd95c5a9767000216fb23f9515fb7ea3ec4d9507efc1641fb362898c9271d882ac42d73c74856674c8e9bde819945ad06d02adc1fce092e2bfbcf0a79442ec57981606d04c0ea7f8ab460c6ee37932f2865b261edd7c38b58f9a85063f559a28a6e254b41b960fd2e6493a02659dde3cef7b72537566751dd5e30046098f5aa0de1f5d934c054b2bee0047a335023a745b75b29049217173064baf8037f8740b7aa0a0741d3403e06a646ff3da0f849bf633f9d6e0028e2c1571a7e272cb3d8fa48fbd8639b39237f44bbf727a6d5f71d42eeb2dd11d3004431d638d9ad39b884d497b79230d26b0b860b8b99a1177e2acd389ba3a4d427488803e4b8fb575513b62e677d409fc29830492761cfca6531cd9347df0b651f06b1677b8dcd57f00c85999bbfe3b15b83d74e07bfb7fca6f84aa15d36d807f20e42b8d648ba90a799217b9bf69f27fad7ffe506c3a574081f256ab8828792054bb9d5e12221db05d5480210a8441ff66a1c5520f43554f827cc8877c8f7c88c79767295ab89050fd99c81c079c3292479213b81857b6d533e8cf215fdd269167bce107b651bbbb8e5c0c2ba9b43832e60d64213db30204164040a4f587a6f4289b0c6fcfbe260cf5d378208d73a8b6e270b157946acd6befe67f917cc244fc649984fec3b252383ec123ef8ffc1428837fd423d480921f15a9204040a6eb00e5ec448f68343c5721cd99493b018bfb31fe199642b2539a9055540262f510833a7875bd4cda18118591255ba6e25b1576ec9747db6236c2a2455f130a3006afde24ff6f2f6f633f2fffbf5962e4dcc0ed37dffc54b6401e4ca4f8d7841cbf121e7ebb6a4e85285cf5d31a762ecf30c98cc251ebb0ae0ae9aa87aeb3d9cff9d24970029b01bf0e0d6d2a6da93aa86a7c43786a29ff2d59f6df4f628decc9dd');
INSERT INTO public.commits VALUES (7, '\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 0, '\x3cccd4b1ec82af6ed68d27784c7c8820340ffc4eabe25365b29a2f3a18ebcc7a', 1799504410900, '\xa30158c5845826a20127045820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f32a05857a6015820f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73020003000458203cccd4b1ec82af6ed68d27784c7c8820340ffc4eabe25365b29a2f3a18ebcc7a0501201b000001a2fad23908584089358fbb9e71278815425b47f64a0a11236ba2baf3f03a21690860e683c0f03e58b6a3c0102b89deafda2221326ece35a039c7be699ba3537edda35b77516c05025917950001000120f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e730000000000000000010000000000034b700100010001004e44c0a07319c504311642c479e880c211c82d26b9bae669e83726c0b796e1e26db7559f263985e75a2152c5a34ef1459dd8a8d8232ef63949291a6a8c2c772d7aa649036f0795055116716ca020d2a1bb7829942dc3a01bd92234a14da561895755582aa97994e28ad5146a612338d411127d85a86403003c189ae710bd795b495bd037700219b0631037789d82b21390459eab617ae3ca648609153d48b6ae6590073620bfc9a830eba3eca155eea7492db677c841aa87569a5d91997003aef39994d4f26585d9ab8a72ce68e69e0e115c359396c7d395d5eabe911a195064afe261c0ab531c3c61b054268a0bc701802b9a6c4b9c9ba18b43060a4311256daa981eb42300f0a3e4a668360c1ad838ae78bb0330d59227f218cf178ddc36454ff53b893a06ba048f030716cd938edabb22b3e03456d18a9795b56bfc85931209288c486d9904d25c07ae28471b790c3aa994bfa47b9d00ad6f73667fdb93eeb5908f1bab1ce131462c7b919818e1f1623ccbbfdf5c0403f6c2bc4441fbe28a005681e6525265952b7955603beb772993510e02cceb980662f31a1bd8ab5b0a9c79a53e744906f3e2ca0fbc65250888576065c598a8eec75378f31e47aa323d675669116f05969276b5903a3b4ac8eb02a66c84b161cbeb14290a819a99a4bd6fcc4248920be1577f967b157d38c7b93bbc0ed06b8f6c0a58454526ba084ffc507b98a1fd5b94fa71211d1144ca72032fc54198623db2638442cb743fc6713fa07755cb6108e54eb6260247ea7e1e0c2628ea7c78995274f14d9ea2bd3184ac46625404c4973e55301f3b5402b352ebb270d80725401b65e66a9b7da1b8e2f1becd99472c182ac88060110c9487a34865e56d5d4c451f075c51570630b5194ac7914d034dd1f1c6e7328f2628363cba908450b0d1920fed689c3263bb935a2f5f72058680562ca381ce501b11f1afdd32c1adeb7be7c2ba86b8260cf31c6b6028629351724642f16c1fdd1261bcd9766c80329e61b5a2aa173c163c97425c066270b05812690788eae8813d26b66a7a502153547c1bc529703bc2b552d5291622e732c7f34bd256a9451a610c4ba2936b5955d346dac0662b209e098a307a0b308f777240e47ece4ac76dda1efe9a213820c7da26201a34041929b1a6f8b69ed3ced5e54ff00a583aa80a022ba9148471eeaa455af92a4c2ccda3259bc99c1351848061accdef98be1fbca0846599bea281ed36835d334f03da2b7755cf5070a934a3a3c1c4bbb5f227428878206822bef701c197839fbc692ff055be73a538f1bca15bcc14431a00fbb35c0397d0019af159316c169e1b382ad80139302247d2689257e51106443668f37018f7c69a65634a60ce480290004a551098c11dba9b34189e3d9c7ae3602ff4114cdbcbce68c83b505371df1a787d47584ed84ea5949f0ab00c1e343daec905cd4b598d9b7897babbdd7789570c04a91b33c971c82713524e15079b67686ac30d2937636b19a73009630e69987eacc5ca910dfe084fd7771d7d67a75335032d735bd3a98c46456073ca174cc9029123a9381312576820e502a7ae2451682a735a4b99a767aba60c7eea807ce2f852a096a2f7f9a5956b6777a9772235c01c0313cf6b3713b40f824efe09d7801f91f80f053b9018606bc68891f385d16df679fc52eb29a95fd48ae7d6e1803c373f6d35f354ae4b0bbb7944c07a49a2234b54bef150930ca05442848e6b5211d803177289c75651a22857efd663b2e60a3065038ad23ca04a8d602ba2f5b3cd063c678f675f546b34c291b5be0808ed60cef53712962148bb90cce7472f0493963d30099d8b1efb3a9ca1790cc132263c931556d16e87601ccf0bbb0b43b2cb50150a729a383721b5fb8db3a358c2600100f237f646259d52039e45611bfb6bd3f252e2736ec9e6414d888ff509b4ba2630dc85cea59834034a1b59a951eb77c0bac1214e977a02d20e1581a240d50550bb2b0767469436905452be6f845756531b10a09c63e5b5b6d96ad5b79585a0c74195ca3cb790b2c87eade35bb6057bce717a159145033cc363987b25267b0aa167e9d790332b5d8f529d876114beb1c3fb577604b7a158fa5d97930df2132612b9ad8dbc0be7c4ba88f6196db2645de5330ce6c7962168e3a8c975d5142be55b074526350364dd877f239a3e6e321c0f6623a9986780e434f5b1aa0122c24725220d9783b2e703fbc38256d4b218b9ce7f729073a775f5d5bbf3a85c31940b550a7e9c2c61b2809191d262d2c069e81239595a522fc04d0276341ab870bc9148b9c3463e221690c84d98e1673da004dd8b7c4d8101efea6640812504e752a18a4be1ac2e9d021606070bf5395c8901764f87332f4805fda6be42416bcdd82e857799c45b171ccc7e121ba4f6bc2b67ebc2fba7b1a51677d1f317f77cc00ee47e5448c5f7220c2f6593c526705b78329de348359aadd7347e5bcc77d365bd00da31f3f20a25d1535b0050df0a4704ea090a94615ed8c7de096b3a0409f6422cd96b6d23512d353291d5191192d6974f1626a36b220f2bc62388beb09698bffa8684b414a9e46cb62618fee07f16d30fcd8585562884b578c792843c90753e2889134856aaac260c1fe452004d3086cb147aa94e5d9321be830b10eca375cc45dfea4682f12befd4345d8402f0454219303fce490d36593660fa60c9ca926fbb80229975b13537d75466215a3b4184267b9946611c353fc7b4114535d1e99d0783850f784b972a7111d101aacbc94e22297f095cc04a0ab473a32e0138c6919eda044e81274257f2080bc8b7df1a0d68007e162ca2511646a156894bd6a9f75762d31c508cac54e21a752a5001971367509055d47407d5e82c2058bf3b91137c0b301dc62c5d4bb78fd8ac05541fe8258c3b95c643c58cb2b8472279a795d3cd0c22303c888c68b7b624e85413dc56a16ab91fd683e746c24da9724e4b9497dba6c22aa1c7f7a4e3b4b147e049ebe59fe49883b1f94c427544a0b847aae01add008b146b4a5fe986624693b8873337c05ff8d85b8f597b0db8b590d58949baa1bf03ae603c2c5cd68a65c6777910bedc2ac636e41457f20df5f3472aeb68bd554af28bca3cb6c117f90712d33b6c1867e5998fccf4b0f5849b41018c1b0b2158a8aff3476f117cbac53a09cf83685273cd1f324570c293d0e3979ce56597491afe1b71d3468b5438b957475270559203957a9887254110289b43a9f9847caf20868f86209f2a4e2d95710c2902c911a07f031ba91946db62be186b74987b8cc1ec9f61d78087646f2b845c4b115854016aff5a120d640660a08c15d54a7ecfd0fb4b32956bdad18fa68cce85e32b0d1e3f7208b477b443ee6b4b5523068bfb6309169cc434d90ddcfb837842aef9a6e0bfbd8fc627339bd805ee525858201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658201204a8c896c40fa910af59a7eec185b7122623f723cc4dc6c686618f5b721db6071b000001a4ca4de60f584015a8467fcffb7069bb8b8b23863b6ff131a158012becbc795b33158c44be233bb2b97b9ad58ddb6a6a9895468c3830d1e607e34ea7721bb257cc50bfa33d9202020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e1beaccfafd00ad754586d3b21ece579a0c7ac727b1a0f40fb471e5f2008ca33209f2aaa494e4c883e5ff2d9229f5a38c4d86f64402656764549cceb64aee40a0040407438c382751e81ee06f267a84846b397e7a90c4a7b862b6f55b6b62f58f55f4d0f9589b782da0c7db8807ddcb93bc79d66c47d6bd34a328c564f46fc5f1b98050144c08b44c83775053ef2219817c692aa8f2912855ca898ab149125e7525ca32d58376b73d861feb086e689aefa780789271552b72ab67a0e8036210c7415543935f2fb7bb7e4c194b972c29a9d4e5ac6fb0482f7b2141836028b7942fa3218c53805ea922d95534ee0561d73ca6dad60a8fedc8e81d2b4ad796593b487e99154afa241ff5527ed1526c016887fd9aec0d72c160050475642f6130fb69420873aa145f9130e4a781729372dca24c990acfcf6b329212c9766c50abccf253750da85cfbdca20e91352365b78c8cc2fcd616db6290b71dbc6a96307b0cc35c015c807e1a87087a28b6b1a29e3ce2a253eb4b0cc41e5c734a916ec588951d01a4a4808ddaa80b1d4836ae30cbb745691228fbb8a45f1c249e3f3bdacd651072bc116e0b02ed8455143522ff05caaf3af24f3873b741ce75c1054b2564d525a7dd17480b6b6263c9e72092adbc43af5630ed89914eca11e8f7192f35c28b485475b7ca30b14024b892fd6ac26313457afb419f79bb80ca733dd8a7b1909895ce620444c9082c8c8f7376b5880797c161463266dd186b3410056cb2481daecc9ab15c8b589590562126a164bc32a28f510c076ac12031621428b4bee62b271d19aecf3a53991c11f50b593492484907ce59b96dcba0f340c827c64a3679444d811096a695697b14fa262bccc486d0a5a3983ac1fdd18a597c6beeb42052df87b1d7a091c543ff0d778e9b27d948188a4819eaf502db3722460c23663f35b5559587934cea2e3ba1c914163d73ecd5308583761de3670b01180f6160e1f0966c9965be2933ea210af99da3ba696798701186f2078373113c4635ff5995662b770c32207b6f20fa70235ff15953596aacb74790ecb95c91bbc67428ff29c8ff5f2bb64603d309a7daf82c3c5f331cf1c96f10947575786a8051d66b5cd0cc38821fabdf191c6c1c99c3305529a984669d82cd752b334d05a876078f371ab4217b0635783b5e9bef3952a452913e7064d8d753024b598a32988d25922eab8a3ea760265e0cf19ec69fc592bbd6c914d985b8256357a95343f4786dfc81810a1bf61924c3f130bb9eb6096109a1ae724133453b0a47f6d5b3ba4a2047657cf27c68ae72569f402087e766aa798278f478e5cf418bae6786fa47fa3249057bc675e5c39fa2651dea26e3507c460b58eb6480a9d3ccd3f6b32c4a60adc0678f2c12f3d6b1f7d667b9f58ce7b702c1e07bdc293334951099c39904a4a388b5574c75961a189bdb2b78d8c0822d7469ffff36a080bc855cb58a480c04dc3222a350fa3060ab7447209b7907b6a8733e746a9c1687ac6af818597b83acc1e305c824a1c9c0415b2b37ed9c86b83110c09f70d22e98ed0b828d8009aa8652d2602a4a4cb335de05808bb7e24f65fbf9686af57753a9b0aec04c831c573f95c7d5069824a5c19b294ae6efba9a9c586029687b78b2bb3f140cba3bb2a1a6f85512c8d6b3cbdc340aaa9937b14272387bed1d6c33889cf4ab439c6b1a0bc657c64d180fd452156184ce231940a085a86979135ba4804156413a3cc6a4797c9c74af2f40e8ce60ccc509240c17224b9154c2bb46dd7bafda71123d1c8711a7fa98a7a2f69cb8035a82fc87faeab9d0aaec45545becd1b8266b7f7f123a4695ea456545a287053ee37fd1eda7a1b827e60fdac8162d5e923ed63e00bc565504f73e9a7e48c7b68ee6a7ece7620b310dae53805faddd25b0dc545e0522e555666dca3b538b5eaca3798b1afa616f0f04114845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a6a7015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c026b612e6c6f63616c686f7374035820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c7060400055820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c065820b310dae53805faddd25b0dc545e0522e555666dca3b538b5eaca3798b1afa616071b000001a4ca4e90fa5840fd366d5f1069347bf301cf1588feeb69518bb4c61eea2426f314434a37e596fb4cf3afd346b947075499c63d0fdec5db0f8b01a528b2e17a7816836c9193aa00020001040003004e06f0f1f0f4000a02000a02f0f003307703c3d158a05a3fe431750f7d486ac555500f8bb757adf1a388f4c1c53c6f429a141ac394a193fcee67570bcae7d1c9004040cbbfe6baf2dc967e9a12a156b592c6a37d9d6186375c8da5d7c5d3ce2d83af4a86387c88c2beb16acb8472190583678ceecff67ce6e6c6cfcfcbb94254844d0344c344c0ef54622397b39f2668c0c358d9186102a26da92693e929444633786e0188907756872b328c957dd9b9b886fc2729a07463b23a9abb0696511dc8d35c21e20e6f275d496503524a6e7deb8f8f9856f21c738cbc5e9ecc4f19914136729cf0116d77d34b693141f818a3955a23cba057d207a1c757167cc9b5a0b4903f1223b5c48386628f2e9178a0850dd55a4ba5c4c3411571023b6c08a32823029fcb23a201a736b5d77380796f3596578afb3a0b769fd390c859d65db8c5b26c7419903cc4c8a1ccc053378b23349823cc4e900e39153f8e484384030f675a0d972758a38b9d021bb8ec14c3bd5322dadab256c4a106b2b7aa597d31b4784de57f9de646c9da5b2a541f77f39056350545c78281cb5f7f97ba51f2b0b6107245673ff3b10dd8807d5e414b8bc850c762bdb6193e2d8aa9b0943e20b50c931923c968b6abc0393897989117b806bab9f2d712737c369b7c8226a16d4725b15207c8edd2b2f669b447d5a6ce13300e74a653e3511a1895a5ec173107421689681c7914e0db100d44a4b3eb26fa3c27800ac1dd4a3502421eae937413d5c6da04d0ee805cd24c5e2938b255763dc75b22d10c93588c3e78c116008dabb042012de6cc657532d894cfe7f526f8c497e5915d0438ae70c30d8cd722d79a71e88b38b15b291f13119c1356f584b3e470714b11ac24125e76525e3dd9767206a1714b79b13937d614a3d88433f58290ee404028988a9ccc80525ac985c15d4db1c44f41acb182784649cd1de5ce0ff383a4b0ccc691b57888cc324aba951406259b7c2e51265cea5c819ba7e71718754c1ae5d30b93983018818972fbb3047918032baff6212ddf00261f3773d62593480546d76866255a6050999e66171cc9b85525f47bc24552bac7c55b142658bc0ccd41cd9059015a2258036a7119e87fc133c67a1b4683a4057de7055497414b3c4b45dc7dbcd7b5ae6236ffe254621a5adc583117ab197b9416ddb0b5bfe6aba34a3a5a0ac01ac97c1c2405c373389e2b91d1e5c62daab391a93965057847db09b839322fd910d3486c5edb747922ab9b59297d3c7af9db5e0b26310332c9743b78c03c558b58619067ce74aa9cabb6c0bd90532e847bb7f76a913ba10273005a5cabce838ffca791b313ca5e785e04185fff188855a0abeb51bd0e278daab4bc48a8b1587b6e8f958624088a95c9925143cdb273b24bb18bd7f8c6d1e79e11449bd737507afc33973c7e54eb41cb510cbd29837aac24c4327033ca9d4316b632e2a397a12f04509de69b8dc8402d2e200a07841d60b96e1e33ca4dcc12d2ec49cb448ae9941551023ddd62107551ba840bb631b92b4765c04238521a6c9203a39c2d4b0223f2094dd8a03c89751b0a90a0b758b5950957475b393b05ad52652e62a7b47cad351001051394cca2cb115728b5ba6903b14a39650f3ab365a0f01b20814374a50690005cf0dba2bd83c59b01003681cb34376fed98663af888b181c1d5193833644663b3399505ba5d53b5a6db22f5c14d4f05017ec49233c39f28b50a5371afef128f6b9640e1c052cf4789684c84e6f5c81c8a04139957b051a8a6f29d0c3621583a804bc9920b5680ae4a171e7669367c3fb23f5e5c5df5cad52523f6fd10282d0cddce128c7b35d342435808beeccebbc61a4e5b1cca2b380fa32bbd9e2bb3062b6bfb76a252747e0970715087c5f165780040400a932281ed01a4e7f623a1310e0649e9186670484a50ff256b20c47190c81872e5ee04baa59c377d7a6e1dbc57d749ac089ffab5b0e72202eff8c3c39eeeab0b3034c96f26ac013be6a142ad32be6ece88938520bc3dc4639be85cee59e1df5a4c01f5edac6437672ddacd9a4c98667fac302ca0f084d19964a5ff42a3d99b06478734813441f0104c6de788e0ea3c8f05df1c69044c9a915ec7172242af7c5abd682081a10181590109845826a201270458204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157ca0589ba30100038201a40158204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157c02a20158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902582010b06a7cd287767731a16d3d0984c5184826590f3ff84ff1922264aafba1e849036b622e6c6f63616c686f7374045085d666fd0179a38f5b9b234913682f00041b000001a2fad18de55840b68f9c07bcd5879b4f79a989cdfcf25dd9bd7b6c13af10d4a0cb5ebc6b52d42fb684725f4e21e3a8fdd9884bded37a9bc102a9fd43e683ca657c0c325b3ccc07');


--
-- Data for Name: cursors; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.cursors VALUES ('a.localhost', 1, '\xe034e0b942dbc23f7b45c00db57a0d9d', 6, 1799504410900);
INSERT INTO public.cursors VALUES ('a.localhost', 2, '\x48a1b1135e4e768b5b870081a2660c82', 11, 1799504410918);


--
-- Data for Name: deletions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: device_state; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: devices; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.devices VALUES (1, '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1, 1, NULL, 0, 20827);
INSERT INTO public.devices VALUES (2, '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff', 1, 1, NULL, 0, 20827);


--
-- Data for Name: digest_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: digest_shards; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.digest_shards VALUES (1);
INSERT INTO public.digest_shards VALUES (3);
INSERT INTO public.digest_shards VALUES (8);
INSERT INTO public.digest_shards VALUES (19);
INSERT INTO public.digest_shards VALUES (32);
INSERT INTO public.digest_shards VALUES (39);
INSERT INTO public.digest_shards VALUES (50);
INSERT INTO public.digest_shards VALUES (59);


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES ('\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', 0, '\x845826a201270458204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157ca0589ba30100038201a40158204722d94af33fed6eebe0af1f60ed4970f05fa09efa92a02514e2307964ae157c02a20158207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce7902582010b06a7cd287767731a16d3d0984c5184826590f3ff84ff1922264aafba1e849036b622e6c6f63616c686f7374045085d666fd0179a38f5b9b234913682f00041b000001a2fad18de55840b68f9c07bcd5879b4f79a989cdfcf25dd9bd7b6c13af10d4a0cb5ebc6b52d42fb684725f4e21e3a8fdd9884bded37a9bc102a9fd43e683ca657c0c325b3ccc07');
INSERT INTO public.events VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', 0, '\x845826a2012704582044718ccac91fde3e263313876ce0969760e85881bce753e80fbf03ec6f583f21a0589ba30100038201a401582044718ccac91fde3e263313876ce0969760e85881bce753e80fbf03ec6f583f2102a2015820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff0258206955c9c9414db1b7823f76318cf2ce0891328522aa458eed4e99b37a6713d926036b622e6c6f63616c686f7374045041963d10727f79fde4a23922c8aff8d7041b000001a2fad1c5685840c3b6394d5ecc1d9a506fe78757c0bf65daa5198bb641780adffd2fb2dc448b161cf5f73e3ec19aee6779adddeee18f7e3ac3837b9ee3e06d9f7e0409c097c701');
INSERT INTO public.events VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', 1, '\x845826a2012704582044718ccac91fde3e263313876ce0969760e85881bce753e80fbf03ec6f583f21a05841a40101025820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e038205a1016b612e6c6f63616c686f7374041b000001a2fad1d9d95840a40a2b31e1046f1a3233cda8c8e9ac4ecb1b71bc483e979b137b61f5eb2ed8e589a9d68d411551f82fc3f4b288c5bbf59b77cb92656645eb3f1f2a7110cce20a');


--
-- Data for Name: evidence; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: exclusions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: forks; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: former_names; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: group_infos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.group_infos VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', 1, '\x000100040001004e208b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592000000000000000130aa03ff844eb3d4155eae0ece1d4082da43ad6eda31f9fbaadc1b7c6b27731526ee99e5ff69714d4af235b264f57ea905302682742d2367fc3164903c9d7280612ae255a3f36183e6bfd9e6b0f3cb496ad20bec5174259357312628e5ddc03bfaf840aa00030902f0f102000a02f0f0f0f1409aa5010202815820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e038004a301010202030205a301a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850281a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850301567f000251b551b3010144c0a1d7302f319362006600968a69953017497537914b4cfac110c841dc945fb2ea6bb6927c44b25acecc6f5a354b112aa15629bbc10180b2016709f4534d67cf52055a5879910cb3917ab9a0ca9cb758335e4da103da811184ec933f8480aaf336a90b16b447bdc25314847c15a10a150022cc12a50ca327395221cf4296298297c421477771611fe5f214bcbcb060a191b5e5615974898e674f441c1f0a0298cefa368c42b145b439b1798e3bebca75ec687d381d7a5a589fc6921f1235f42b86640843af9401ddd9b232b11e956044a2a01b1adbaf6540b7088a8bf2f453b114cd69a387f0ac6c10451baffaa192224bccfbaa306629cf0731465a5ad8ab73ce2756fd27258171a509045eb05217f418c651f92c272a95113c2eaed69fb807151bbb4a4a2511e6325619a2c4e8bcb6a0810f588769b0f23dbdac14252174d674154848c9eb14c9495b75fba779bc87b638f282c1b257065875d742b41db1bc2678a1102bb1796bb263bb7f5c952de787782a59965ae5666b196b1740222da314ee170f993b956178b776c6c7676b36992574a93c36def4513ba20abab27ac7fa2cb1c33ce6d179bff15013b38e33c467ee074b8885b1a47a1c99dba51c4c41868c67073cb610a9a7d913a89e799183f68e5f236dbc927035ca78a80c30bc85c974bb8338026d43a56b3ad953ee9478a5d0c118f119c7b62ba38527896826677681a10075492451932797f2d3948b9930f4619a10d14081c632fdf6161a0a17b9422c5011067a2673a274b54621949672087abbade869248087a84122c09c29472e3585759c7527875df1bb5ddd04cba3c1ac16686e6e47c29da01015747681e0bde55839fd945f834c444647bc86a1a2689a2028056369f39d3d962c01b70cec8aa2f6babe2c49245187033d8c598a580a884bb4e9d262002a35c3255c2da8be5b6445aed8c3b4e63be2753f3643650b6717648682c3cc6ba948cc8bf33b6e720ea4a89360b4a2f3f1a3caa4b785e42c81088f124868334c59a39c34d87449418a3c827c5eea27bf6be07731a37b13f8100a0526a9ba85ffa95053aa799bd3556ffc1489b4cd9492076c1190cd0204c116115de71d1c6b0540c3076e55139e060ee92b3d3267a51fb4c85b401f660078e7a707ba523f84d657a1f3469d9cc94c7b62b9f225df89482959425adac9ef27c61c2c50c99c7b591b57fc53070ea771b59b0f11750baa21a71d2844c4a5b6105a809330ce261597e93b0f07e63d3fa3071827a94b0014406a984eac4e31e40fee5286efe41577fc29a3d014c5e9a989408e5cf126913173f0fc3f3ecc629567ae9845152bf5b3c5676368a624996548705021177b1e7e83be2156af07a924f3629fcaa2afa0fc525b81ccb4209ec613214df441101c06c390a45467a81122004956ac835a7ee9b0a9d7491ad772a2a2728d41d6066ac1b1a4b9c7b0b622c6fa814ee09f29cb537ecb5552378b7516388d948e6b1576111054bd5a0c382c22b0568eb7b43b1882921de69a8afa7b1d5047bc0b86937048f325362bc25400776be5da1aa7fc80177b9f85699d0b32ca65e4985f765b2d7b858a1579c2b0b47bb9180a97c422d6932462652d3b770f8309e7e96c737daed8cde33e040151a56f8614aa81c9e98bdfb7471f647e2ba2837d088770c72ebc8ef8b08deac91df537c6a75feb075151b2a7c972b7fc375c8c6e2026a89d9de6646766374e1fe158dd58c66a0fb2c1f190c1d4ad65d17682ae1153f0f04114845826a20127045820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ffa058a6a7015820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e026b622e6c6f63616c686f7374035820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff0400055820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e06582026a89d9de6646766374e1fe158dd58c66a0fb2c1f190c1d4ad65d17682ae1153071b000001a4ca4e24ee584016d132ef1636fcffc6391e465d74a900077590efa2246a6a605145befaafabe2e52183e5eacad5007d7f269775e8688cf5e03a1bd56425f621a495806d53b80c020001040003004e06f0f1f0f4000a02000a02f0f0033045babe14d99758b7eee37c13d9fc6fb368719f7ea46aef90133491269baca4b1e80bfd6755b31f05ed9517a95ed13bda0040409950031ec6fbd709003c4649a8a13d71bf5969184dafe1d59297940ea20c8e6855a026e2dc712939e2592f4405e670acc4f4a078ed8dc7cb80c57f46ca32f102010244c0b1015db5d0476ed56748000b7783774b4bae65070a7a8cbcdada66dbe04f2ccc34991229e339065c85744000b479ca34ca1b330750953a05a342a62114c17f28f85650e281b54237e348a4e88c713c329d1dd315a2d86224a4c9aaf93bae245ac00a99816c025a5759ff61a5623037c109a84f8c3882d10c85085c7b54146e3b83bab9a3fbc3057b370772737d4f78c90b4b5e711c66d410b5615a2555354015c3061aac0ce49c0cdee4b41f0c2d16a1709e231de275aeede51f0fb225234bc1db2927f685b0a6083e129a0f877c42aa9a9ed1b9b84a20a0b0889cf8107fd4f63b6d66352540756b527fc22280a46abda6cc7a72c76556824cb100a3d086aef701436a80ce59e887800b5dba33cebb819702325d5144b4d3f5b02ce17623107090b0599f7cabb6a70d502c02140692b0358bb2dc10f634109d8546b8a1a75ee13db236752b80a254404119542b1be914fb8784e0bb736e89c6f33a54329cc89824140ca5921aa62f31e91a06a522655a8fb3b75c1a336e99fcc100c79e59b701967bc818437b93a136674a2ced67a0af741a1da487aff32d566684d1f2acb1349153578ca63316e1c51d576972cfe94ea299b910071aaaaa61dca822fb654b3ad12f69304fed44c69d79691dfc57df5131213583490c43b4f4517055aa8c6a391284b47400a36fbbab4436550ddcbaf3512bfbf1bd518ac52da162bc61c13a646c2cfb5956199dffa6289aa05e15985492f540160c6e88a075956c5bd2595ca0ec62baa89747f595ee5709c4cc823ab7192e43993a98a29350762784380ca52b514003109b9883803f1f9ab1d40963dcac2eb01797f9c2c98c1908ffd0cfbc9aa647fbba2fa68dcfbccdd7e7751b9791d3aa33edc83db5ab5063d9c57db687a247a98607a327c27dc20abc05c28f4d1b951a1c5c0bf6689febaebe2161c814bd82e77b78f00a0ce090e175816de2941b839eee568be1902d5cd5966532bb3f83c89990a0b93231444242dce989171c510393ac912cb7af3a8240f557770217305a0f431149d60a95ff73a58b2b36021840ba5408d9655edeba7c9b06cc82fab324466372a91a8a710106469dd1e6a38a7bcbb3818159bc246d181d0ae099f19078202274cb8b9e422083f81208c2600ae5480bef1963536b984f3711fad53b4be896c4f9121152adfc3ba4d8c22ef9869d7d8ca5c22a831a549845a9941ef3ad6a62793cc10f333432d4569fde0589facbc5c785aecd4985e1654f790325602959a319395c00a235184801871a0723b10c579fe05a94c9b94c7da15f1fb9b634b57bebe900658b23b1640d0f2a472b81293ea86c76a860479a7dfde4a7433c5033541ad6d57b0f858f8919747635aa7d638ff0fc4039c5a19f478ca3330afcea994a824951f822f36c7e89c58005c8c3fffb3d5a8a443b70b1fb5885dba7a8cee1cb6fccba6427800475438df45b6e1794fadc9a91436a02ba860e5aad41c99920fa856a65be8e0050f355515613186d24944eca9507b29d22c66c66d6766c93541092be5e86c125c47e8c93a550dc57f9c14e37ba6a040c59b1ba6a0c7bcc356b5bcc29829a422f79fa8c32d7babaa0b1179635af541bb951a3398c7b8c0855e905a0a3fb5ef4dbbe96b20ac192e3275114fec16ae75423497e15873f99da688ac96ae2f317b9d4f05ab4da24fc18a5f676fe6a58badf4327e940d79bab623e0000010144c01d3978355480e543292198cbe0400c7e4430deb0599880536ee2426f4c4b9c9704096c85fc760d488c0d3ff727cd6807dadace0d8b0b69d11f93b24576687f92d41fe70b16e9d0abb2695fb9234c71bac6177c15d8658c193438ded282e26512aaf1c4319a1f49cc412f969a73e372f9f8a83430b0342a62cd549f99e202b9935857f934dccc00cc792e08c153eb800ee75aa1e5d12cb32766b6a644b5034415263d0e4ca304b50ca6e174489590edc9c795e7737a949e62ccaf3ae8a9e5c53712290420da71e635a78f08133b790d013a215be63e70c06caa067f2df1acda736dec76432f85aa4a9a8368f2cf1071c43b287d36a8122f523ca2e74b4515bd8eb8c7aae3b9e33c6f9afb2be97682dae964a2e79cc203513cb50b14861ea0e36c07d560ffd11ecfe450ce798c7f721691b1c84ebb412b15323dd8540ca31f044407f745a564c7a1cd6178ab14054dbb5428406241c81ee7a27692fbac27d35356c71662f36de10a836ab85b3a40a2b3b379e01c0c9827883df21818ec805c2563b8307a2e62a88367c6814b729b47351d0528cb01b9934560b1ea0ee2705f5200157d616879cab8d570b47929433a3068213b0119f350dc1941f2d17c8acb2d81256f2ea29c5131622665bb8f90486bb3a247555283c1a70795c7f5a4a5c37c8b58714384d02208e862671b56a856ac3c8044aafb061227296c2a783021049adc2acd924a7b0aa5158860d9643bf0950568587041ea3af61920de938b8da892933715d6047d4e81b93402bdb62669237274f9fb537c8766a6018264158ea643af3d2a9d86323a3da8aa3bb157475cb7f418cb02214461cc5f03f93d3883ca9dc770b1f784121475f8c95c0574a381d5cfb5e12972228f482071873a7482a372e53856642930f7a2766e328ae5814cc54abf12817cd33200ac945423f122c4254437c86dd03801529b65d70a3a409a8796d15ebefa82fa518b1bf75cb880c45fa7544bb44d1ce3251fd17d3e8083b4739b1d3b7b37865f33e00175383889ab0553a50ce7dac14648aadd22826ad524d67949dddb02c51caf85e6187551279a29087668205c93a163206bd5b3bb92e3c4dfc99e14596ee6905fdfd73ddf3642f8c6ace2c00d41090f4d76855e86c1de326b02332ce2e66858f08948c685d0f10c87f496997a66fdf1425ce3b281cb9f6d6108513325a604ba9900485875341c312484704ec5ba7ae9929daf9a49feb374160831316602cf895083bc3d9658ac2e6745cf6b8f0c304349d149c874b5db06a354b2bed9940f79ca7d3b2528551b645730a8f9b90a5fe101c0590e88f22ea2ca5312c2711e510b6050732454890c4c7be38b11c96154a15cb1c054491d1c3ec663a487e621f4708867b142619a8f63016797658c0ba39b16259e2f58a9388a7b30a49a9d865fd67a5541201cfc052670f247cd76686d00916476280d273db0294f731702c69a04507b22880652eaa8221ac945d434b7890325dec25864f1642bc1240a6b449a33a7a1d4561af595f8780962fa68e61c9217645f4fe1471fa088bf95961501179304500e7392dffb9099602fb96980db20b3dec0819b7b37d3146353e013a47c21f3ec6d2199b72a5c34607c7124ea96d500bff720050bb81a9f4d88c2a620d3583bc1cd3083c909d9ec658629573030cf5323e19b953ae275e4fa2c2f170bf77ef1818fd8276bb3935120cbf6bf6beb8947b4b701a8910ff8d6e07c6cd63937f9ed39b75dcd30d591c7edf0f04114845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a6a701582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d026b612e6c6f63616c686f737403582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85040005582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d065820cbf6bf6beb8947b4b701a8910ff8d6e07c6cd63937f9ed39b75dcd30d591c7ed071b000001a4ca4de1cf584042811b3aeda1efde47948bf8baf1034ae364dab380bc66b893115d148c82b0f7d5afbcc567dcb5bde8f088210942e76dca020a97123d595c37b9c77c92d4320c020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040725165649156e4ad5014768fa1b7e676a5a5f1f43edb40c26116317406f86476be9c60ec3bd7326874ca9510c83eb4f02e3ca626c4e7943b9917f75fbe477906000444c244c033da0ce4e29fa58571d49b5938ec375e922a30339cabc254f1d18464e84757047fe2d7895364478f0cbbb7975fb1475236fc57737c71f7d71b1b2b8ae875302475535346a79b3a6b59d3cc0da9aa2c93783b76a164940b4e67c2cec015cab35a8920418dd91d6b0631b4bb62a08b83c770c66f6a1a1a02ad867b1c753410bff657ae396ec22caa432a45557683c955ab24358f2fb5b5fcf370aab23f1f6a24a1e73d36f8053c54228b7939390872163717076213cc961a39f96eeae602ea456096056f0ad885ad78a87ae6662bdc748ea7ce6ac23cb0e24483247c00177f216c31a43b1d7418390258970e396ee600021ae10195db2f2695c9ff25b90d2b927db13e93d77262f35f9f59141be512317a197942a972856de26c9b23836f09f9bebbc6aa407228c96986c92c18e8ab5c8b4749c5166c85414013b4070c6b3aeb68b4766ab6fd7557d508ba4a4885cda3503650095031bcf7d95e68480addb98cf803020bfa9130ca6e8c0435f97736719a48de556355527dfdfa4dd44697ff9499bffb82db220d2dd65038ecab428349d25543a8619f48c730a5fb55887cbcade89b8498406f332113386793c476ba4a8e8f4bb78a6651b2b12cfe9958a03b60c816ba217416ff696619430504a007239c0981d3bbb5f21435a407362a90d6b7b88ca76699bb509fb062d69c721df187e5c868171b7e7c629bc3d3a53103725f6010c4c58298ec73f0f201e39506cf9b910af327b8cb59612b9bd6a1901440169f81a5c216c069a344c24214c33a80f6aa7e0acaa702ab08d20caba996c6d6776eef750daad469632726826b69ff25a630ac8b843a1e3f8a18be12c378dac60a9938c03130536778d3d103decb205396104d5643ec7357147b58d68b7a89c41440a72df8309417a861e8330647eb3736a25226a6c11b68c0c9ec05946c462f45381d9b17f54a4a52d0910577c2e2d738c608cf99c07fce878b49d3be9c5569953615858a27d1db8127505293d772744a58017153b203582e5c0df056076b59c882fc7b612c7dcb9b35d725802cd5a7205c41b546943dc6cdfa362fef54a8310c988767651b80a171011c9b492390587cc4e4a85acb4bfff04e39b735876a062518583830984172265de19cb9585543dc9de381ba5485be6f119db713329d3a3dcd48306c1457eb047560d12c77f9846b5c6e0e7b33bbc975747070209160508715702772ccf82cef107ac1eac31081b5bdd2b0b509c8717385d3289b7e94524d6cae88363227d8528cf1cc256006c6518f9853302301c12145ac51072c29fc4dc0b03180b146ee66bd07d328e663920715b4e24503146c391ef85611b776c669cc1f13ccd1fc6930e18256e1a2c0fc6276ab1ce8d516f0310431fc2d51717b3d5a0f7dabb909989cfc6a6183ab98c8e75e9c94ae719a2cb4d34943959d6971bc998c83c3d514ac760dbbc38ec3608286956ac0ecc290fa485dd8690d6067b91c4d8798259fd266f80a78d919585e9113546c30f969460531b31a421ec0678fdf6a6bb80c7035ec70dff4c9ba26288d623908f4ced294b44bd07d93b42ad2b2a1deb5add6425d19514a14449db6208a27530008b93e7ce5b86675bc27784fbdf8a140a9544975268c2aa715f23b3cdd11b1e1ace5c8ba717dcd9b2282812a22919025a4ccd1b98ae07d677f3a999e91fa9b99debef13dc83df0c2a771ad9d847522303c4dec27e3f52d211c6e0c7beca2a8c3b0767156e62e2ef24ef89bf7dc789109fa1ceff055059f99e67d2080a1f753a50000000040409a5a3a687e8f720813c9f078bed15a109998145d3fd67971b91b75d9d3f09ee8cf2b66430b7fcfe80e285c9610920b0d3221365324b781053ea01f6c2bc0000c');
INSERT INTO public.group_infos VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 1, '\x000100040001004e209389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab40190000000000000001303fd16c7c64b912139ae23f5400a609e6312e19d0f0637dca12799693dbe9877cb57e6bd70ae4fc527128b2467f13bdea3040cb96522f2e16cbeb4157f8f334c786587a35872864bc08878c2f03a8cd852d49bb62b2938c83ca3cec3140ce52f6cd408800030902f0f102000a02f0f0f0f14078a501010280038004a301010201030105a301a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850281a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850301567f000251b551b3010144c0fb85c4abe8b7d4cca592bc5154076964b5319ffc6376422d84f884eff942a21b610a054c3378c8ddd453c29806e997a868631f8d39b1bbe6a383a6ca2b09297a113f9790c8a8d05ad37c81b11513bb497a80e509205c93ffb65d7843148fc21ac4eccf1e952cf5aa040f651214fca42c7802148750d2089dd5b98822f2c6b996aefb31266bbc083b75ad9bba612c231c0df661af719709875ab49a3adc178284321eb2a8c249dc1baa49bd467554a5cbba7ad3cbfac33b216159bd9c879d14711cf5b0e639bf8567b917ea6430285e9090b0f5808527a785be011383e8c12c8537a34bbe5e0830a2341de5553a6d7568c59763f3f822ccd1504a612677dbcb44b36e1545972476979f0b05aa659fcf1b4134f25852708e2451bcb5329f94c41fff52a6530879622b8565e47d6f47c1933006190284c8c9ca71c8a30a5c5ff7f41076f800bdc320e5228a46a5b8a4786def1635d9bccd1019645cfa60fc4b92146c8e72227ff9685fa89a70db29aabfc17deac380dc61684397c5fc4b5cd5c3735581a64546292b177b33a3a7de0cb6d03614ebb546f170221b615de6b36a904b33419aca9ac998de15554575893714143f41bbc5447f87550334ba1bf3fb7abab50156a5a12b0567b18567ac6838045c205d62a7f9579f410b420b9171e6b6550602962e0267bc5a907b0336138c49bf7b423e783786995be0797a83d551f5336989ea7be9b6136ed302466a2aac410226da5a4fc2c15e1c1f9b63980a2a82eaf869791a2bf8e56c07637947db2b6699861a2b348ac4c0f1e53f4630cf25961491558cff656f2dd76572e70f2ff998bcd07beb617a57fc2baa5ba0788458397660deb330620286971bbc74f73ca85c3baa476b77478edad0b019843f951c15cb56314456cb8612168561b1bab37bddb4499490c3f74b314852c87a6c66eac070d045c026f341b6a1957f46270fc2115cf84fe0446f6827ad0c350a6d163ac4d7ae740caf5baaa6cd76a652788cc4915d09810efb93c58d0c21432cb5a48973d46b71d46a415f599ae9735b35d19a9320a3e52c53ee1bcfa8825865e72262a08f8bc0721af16f829c499761383e5b9e81d044d4f52ca8f584131c1973e13935268929a1c438db74b40b055c61800ae33558ea13170c6e06f50615647cd06922d8231eaf091a28e67845450900484e81c9c935a7b067a6a75220bfeb8c411b33b9ab5c99bc1a6d1b94a800e4b841f020bb21b7d8aa131c94461f600d6e6c2ff6d96222ca32752ca430fb5b03b890bedbc857a1805160959a9678e3f98658313342359b9f1332001c0247c97f8f955df23b31d6332ad83c3f6fbaa834ac66b9b977bb637947e5502757cb793ba4158a43bf94cad89b498f122334e293f73b573f256f3cb5215b0b3e113c0dc9c92577262d022232ec9c61df11681fd73d49578eb5c858a98069fd932892dccfa0435d021bc98177a527e617016c0fbb38369e8728dbe49bcdf0b7bfe3ab32029e85bc22cdda7d866c18495a7cd7fa722d2367c7292f050223ab519536320050a4452f5693a6d1616e6c927ecc0c40d35b1fa083757826268302a4b0b61c46003f0b2499cb52f4c0a5bd82ba7269264805739b4814ce60cd6d607464a7937c32534c16b420c38cab731c1ec3e5908adc3ca9a974756c11c7c8757401d88c21f3ed6ec3b9578b417152c4fe515b60bbc757404a972520b27bf893b19e36db725289a5a1d08b13c0d3cace7fffbc69e909dd513d91e805f0f04114845826a20127045820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ffa058a6a7015820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e026b622e6c6f63616c686f7374035820ef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff0400055820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e065820b27bf893b19e36db725289a5a1d08b13c0d3cace7fffbc69e909dd513d91e805071b000001a4ca4e1fa358408874ffd2a72f19180a815935fe359383e54f0978434de1febf8db7f9a297f707e80536eec6b12c672154352590c7e5ac93497bd48260b6d8190811c8880cbd0d020001040003004e06f0f1f0f4000a02000a02f0f00330ec8cc568ceabe8799ad4339ea1e05552315dd42ae77d28a908e74c12f957f70bcf694e1b8503a1428e6249a9dac8e51e0040409b9f863926c864ed11ccbcacf5864bf779c5a8ec6cc56988f0117e947341bffeb8ee5cdc36c4bae88323936e6da4f384ffd1adbfc88b2c16e570e48bd32a3d0c010244c019b40f5b620d76166b2a808814f2a13dfba265339a0899ab9102b1dc800779e89c697a9050475c1ea40d346184683b0ab4343dea747784ba1f7dc694a2808814aa80e526804ae71d4c804628e286dea56e4d256217ecb6b9611cfee3436bc9cf07d279725520f2270a5e73a8e74b3624296b3efca93030652f646234820c8a9876b167c41f0816c8b85a7852c70d7c938a413188e61df778408bc08a300610db4c8d8b388f9e59baa6e50945c8cca4ba0c7db1a159184814a580cb77ce8219660da3a14c748294d3235fd05f7d61a76ae935df39704e137f0f146dc0106c6c983de70523d180bcd8a24ed3d808c5451a5f477fc1f389d4f85c82990d7016a465386096f176b1bc04bad916a1dab7ad380176659db41629a16c84a6c107ba1624daf8151958496c348304a4719459aeaa2acc5167305850a024662557f80e8501511d4ca1dde0ad94d2b4ecf5b1a43b22aa72000fcb00ab9a35c5f86653e455215c59874066a2a1285f21352d58a90b99c2df16a933c50afc6bbe0145ca2e369c00d02f74f60c52dc372169238b475206973323e8c60b108491654fc4061308dc2664bbcffc03c33b63288e81514c9c8b5a68a87a4a01b35494f0d82d6b58b27501247a39813f54547dd984b72b7b48018787e1ae38948e4e5b786766c0c0cca5ea22b5ef971d875626fed82002c1a7352b9b013395d43a3c152314f913840d262b33d782aac3a562b327798635bbac32aee6126cf315d9e65a147949a2521673fa4dd8688f44f1265763c366eb85d3f578da43bf3cbcb1f53722a935192c243c0844b5c4a37b819abad1db7b09593c66a3880c258f75a96d4258b33e015f5427b7b7798972c0a5b1c54814dbacc5ea1a3745c06528a593d0267e962e25e7aff68a9bc8938baf4541be0b153c708f9804cbec9b581837585916a2331892c1e3816d1c87620828d04498ce7050740620a468c75a0857fd154765c122e7497825794eaeb0b7ef571844361f9ef49b757c820a9cc04ea30efa005759b8a88e68c567d267acc32e29d6540b14a79f1ca030a8540d7a41a3a44bfa319578841381e9bd7ff45de7831ecc500cd5b176fb6017c8d624f90688a2759e01173d01249079438302333210e898feb0941124cb89f96f7d06929b68a4710538451893ac154c9ad92c3c033563d9af8264999432ca36a33f698b3e35c57cfcaab36a0568212030ba3986060947244b2793096cd2f8a0816ccdba479008bc85e83ac66af54258299f798bcc519450e5a3400e3a869465a08d90c0b4667f4cf75b61ab94e09cccdaf7c2b0e6564f85aec286626605674f78c3fbc9590508919ce9a0e85c8a2c6c6c6c121a2861a081a87a5d96982818a09ebb9324242d95740756b79da4b13dd5e80ad05a76eb4c20a130233b5823c22b7933278147055dd9883487da02d43a883d097803bba35c57207a332106a326c51b6793a726e375715899587f2015c34534eaf4b1f0a62297dba1af4349917078f2505d47347678e9cf114ccf12bb46795529e6a96ed60b3f82769cf655485ab54a5907c475835f7587877232b46b1a31e243004780bc85702607955175f69ea64b9ce8072fd2f0418b33536400a8f4babd97aaf5de592142b3c32d7135537a1a1db361e37ffef33c059d10be2b87a984012ee2a799bd3f763a6056390da85c1308cb9af3b546df6c480e1dcfedec13a2100000010144c0abd099eda21029195183802f2ec922f3b662d0b855bda26345b7bf55635885db10f69876265c53a177511d542b776b66b371ae377442d3547862d40d0aac07ebec74359733cbe78edab70048f357f586093aab3685913d18b6a02e356568f569abd37048f198555a2a4548c13023701c7a39dc2587b377b1087504009b66d4b1702a4a988142c6c91290936129e1c2c6916b4e4a2254796538ad6919054c6ab9581c8dec948e250d75421b4e6950bc0b34514a4f635ab2f4b36926879ef5e19f7e8099d3c614b4f09292ec18bbb542b1252805d9ac53b432b0a1a7db953f840784d7a219b3c277b9c77a2f5226817945e19ca04d662bee757c51c3cd3a8074b2d98fb3bcb5a5b3176ad0260bfc2297a5659547c213c492ac96bdb594b1b3e48d2f046644f2a6e29b7e50d49902c316a1f910cfda67c7557d6ce445c815766996925a8564e108bc89fa600752c142d731ba2ccc424c7fe2bbc3a5d2382b1884a7617445f670c7d440a2bc59ef6707f0c40c6151121a73b7235256a9865c0ab844c534c656e03407a35b9341c17cd497c1ac1c77c7c84f6c3d4eb8cc15c73f7158c76b67919c288574e84d0ecb8c9f403304f97049665bffcace44aacfc05903e262677f71b53ee6848bcc3f392c750aacc58fe4bd26506666798ce83824da59aa64f2b97df22684607b6fe989fe9056a94bac65935104c78a9ffc2346267ba7b77c9dacc95e144caaa207ad457bd08ba573d7952b601af8e60db4c7018654c855d321fec6abb3733bbf724658b2243bf111853313655077e1e29d6f0872d3387fabb215f83a9945b452f52763e19912fb36711a743400137ccf3617826032cdec4b300192d9cb4f1ae8337bc273e9315ddb18cab845ad45d5c52a66c35c3522f332aaec442a0f1c2efbb7752cd8ae71c3710a4713c73bcc6a394209a0ba014b9d5052513ae7038c2919170a5010ea5566995c8c5a7ad3c734c36a74dea7912fdb1a1a16c83878b7e6662ee95a848948b7eea63171366c6417bb47ba9c627356a0e7354f9c2914928d750984aa351c9dfcc83e51409a2333d7a0caa0f5101724a72ca586e3b96e0e135cac62a5f4734eb4e0bcf2b334210b303b1099de4baf71bbc550844701d08f787490bcb95c8a13afbee413fdaa88f5154e071014401617af5929fd6ab8ce6374b23a70ede9263d341467979f7f2ab92be6736c9672b4c646a6b48ae9d06a52077ea69b07aec3774225104f78330d945e2d7c5f66fc67da99c38c701f3d0a6e3868c552e4b71101b6388681418bc2950b6b3ca06d320118d3db59b59b02130a85308cb65937bca4a86c92149d33d69cfd5943619a995f4374b6e83c94652d01490a8f782ad75b8e9e283dacf04bdaf747c3eaa30f543a3665a0c92bb97ba35b7edb3b7e5403f8d003da19c65c89a4b64b756cc41eb4246014599799720cc29ccd5773cbf341ce1fa62c3fa19257054c290a48f3437229a945c3db24892350171053904786ea4c39a8c4a974a3cbbb636d8d67504c0ca86ed63fc35504ac6a0cbe7a76f1d67ce982468b532498d87154d785d9572a170c9ace61b0d51b8a6726b3cfa4909fd23155435e4cfbad36fc35362a45c3f506be73881e24fe87914857b89ac39c824bc9095eca8dff7db57484529aa55e3fd3719790b3ad5c4aed0060538815ce8d001197079cff3c1e187f87664c4d72e58e1b2b0d204c36e39c2257242b3d559e1834bf0f8fd0f6dc1260206b8dde1a0e87af3122f9f0f04114845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a6a701582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d026b612e6c6f63616c686f737403582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85040005582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d0658204c36e39c2257242b3d559e1834bf0f8fd0f6dc1260206b8dde1a0e87af3122f9071b000001a4ca4de1cf58400c827261dcc542c7bda96bb94b8ca9989d5fad3f961ccb33772b399c1e9a8241ead4b8c0bfa88c7fdc72f5d14d74bd5db2c6a163880b2262f51192e2f29efd00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404066599ca0d34226a70792d7f53b0213597f27ff523805a1b95a93fbe7554e44b1e315c4bc5bb23086987d2363d815f3dc790248d955f8f4ed388e12200b730609000444c244c069c82df60b064bc97bcd601fc769666697b94cb73f763a121f75ace3d7574e7cbbd7050f00b0162358b77af67851e1c22d064ee3834497c62beda6507aa031639cb57d1a0554f77608d7124253058237a789a77233a2c6d750aa0be368424a111f3743b77722a5051d847682ea67572b42024c978a390a39edb5a6858b2c4b371c09282dfce51a6eecbdb892603617255c8279659c8ae449263cd1a5d5221079827615e834948bad788c8c50081bc3e8328dcb4c94a5a314569fcef2698dbb8f0d04b3e5f15e0c6428111c7e45824b951ab18b10c16b4b273d3c38c5c5a03a567eaa524318217bfa38a694f60c122759032021e8665015ac2a8048c5391bbd1124c568e5433868b1002b7b75d69c73b94a1de9957810c9f7079f6ea310be897ba81305322143e536395014812ecbb2c559a4350c19342a23b0a56c448736594cafc5a05dd79571b2f58a6189567cc13f5adb7ce2710219426013d805c37205a7ea6e2497023858486bf8cddbfa68dde65d9f064a16da86152cafd0878e2a65347a257cb3f21bddf159fb119f43701c096b8bfd609173c36a8f801b36c7438b63201f4515886849097119854c35d40758ca436e9614a3e5e51683e7aa3e2b7fa702b9f5c68497dbb12ad2373348a7e880aa3fdbb6a0293454934f50e7be9af4446db8b0659146ab6c4d623c48cdb2906b4994dbf9ae7cc69d6483b4ddc9ad68c2a599ac573b7435b5b5c07d9143cf06538505399babc44e55924aa0286dd49dafc49dc200bb5d038cfab24df38c655fd637b5e81b0bf8b620640ed5c938060180ad681b8ae882f356353b9614f469a055a049e1c35ff70351622c8a2979ba485069f1850ecea63a0ea0ae4920863d12922f6623afa05414b2808e114ff428c2d0905a1f4c189ed8b5e7ecccd15b0924db7e495455630489e7a30447e171daa935bdaa6c15a40d94e758eb47a9e656b78d2855eee2175261cd0f77370fe74dc8784e565319d3c50944469f0f7aa4ba474bad006688f61aac76aaedac5192a8c5082b0f9617c9f1b7148322b6bae7bce2496d510382bbfc194110bfe82c4cb49974f6a6b23906995d13075c262446087f10c25f6adc6a908c8962f23fe0cc410b9c97e9072908da15f6293de005b967b03c54368a0ff33d27b765ece04f13088d9c341b0ef5b689e8b828579795e695ebb9bbbd9b82ca72422cd50d43734a0191beef2a1286467380714b3b799110c763a2e56d549b232ce2bb6ff8b4e49a819fa4cf0d6669a8135ae508712ae234a3dc892a8824234a0964fb5804271a2e143065db523c4098c4db597f446d8f696d62f0374d06c1f1031793487b4e72c9de4b432797938a22cd18a696b707711a4706022547a93b790b556a26151aeaa97638f83a110b4ce0a099397c39327a1a1af9b4f3f272777581aafc0661b181d850042153191d647926121be7c45910c2969f9a9dee374cb6d4220ee92dee963aff04c84e330f6d12083f97146f28a58fc8a746c83ffd6b0659575562574939367b97ca3d7ed944f4789ed4028f880937d2870e5d199b82c43e17271d5239be9cac656a5b3d371b592953138e52787189ca28fb13ef1c913e0863fb637bed05b975510aca6bb9749441bb7d0536902d44f45eea74f98e61e07322ac32c8569f89579f9d1b8a73c7315be6eb2e00a7ccf35344c25b779dab0a8bf2a42db983e5bfde5b0e30cd32efe19879f6e2c6507a8b5828bac02d78ec9393acadcc1cc9f9b74842379ad9766c8cf42481a3915bd77d1f282142000000004040bd0f840a2b6b0c7ceee6a29267c089900120100a7ac1d38478f4213a314b3ca4de94935d2e8d59b2cc02c4d8156cf86e6a53d6f0f2567561405860854b6fe30c');


--
-- Data for Name: identities; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: invites; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: items; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: journal; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: key_files; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_files VALUES ('keys.toml', '\x9b41e3e91e02ca66b45586cdf9164d768fa8351f79427c4db7006c1bcdf090135ec0ea2a8a1e50aa442ee05df51a1b499af8b54bbe65e5e4b7d7d453ccb7ce9d3009cb9638da4aa0dd3301d43e7c5d7b0537248566b9419f7779f45c993b298d30dd247d5cf36449c85c0d01587d42e2cf15938e65e73e485331ea7e2c2996cb2f8e41ac9fbeb1e2ee5439fd20ecb5ee4060fe71c4113b20250f029f207ee90c2794b4a08602be5be64a6f4bc6fc2fe94356c7212b4c20e5a071ad98d4fd43b2a5033c2b8d09b0f3ff0a09e578b1e8c8f724aa0f7a8a8f9b0826c29fa2d86e3849397b60512d3d5fa7cd4a20f8c6e8f8ad58e2673c49685b086dc82bdb16f772628849c3a6c3b16465a10b97f6b09c30cb52e0da056401bddebc695a54c53ca370b7d404ad44f3990ce00f79dcbf08ee5d1cfdf47aca20e0a7a8c18db1384fb413210a4da2f5b8507a0ffcef6c101964ad89ed770650eb607bfbee311f00747c4883d332894081da16f4a7c2b9bfa5c8dcf2670fe9fe4028ad070aee12bd88aab9b83409ea2d5c96d22477436690054f69ec1177772e248754e86b8980689d1ede1eb52e83e670d4441bccced7c75f3f6ff57fc1e65f966d545b025bbe7ec6669def0bac14dc72a53763a624ee618e121c091bc0d7c0eeeffa1d9e24');
INSERT INTO public.key_files VALUES ('manifests/00000001.cose', '\x6786ff053d0073bb130edebbdb870038b5a52a0040b57b26556be2abfd771b25e1a879f134c5fc828487c0e4bbe9e8c0e39deba9d3c92ff2ca19bb222bcb946a5ced11fec4cd29284d28bf7ff590142e49a67a4f113883c48c5ec06c73c862cfd057a20d580c7daed3c940900584aa51837fb362fbbb38a59a92d98f83a459c13fdb54466d73fd49f19fba012c196e70cf82a69c8df3e7ad21d953a7ce04badbec52319cf60fc50f2875a47f50d502b2c34ab5b76d4eb0b79f66548d88e0988f22188184fed0019ebbe808df6d63313211e945a07aeb5e4d6a4353e0cf353c7a108cd079ca8b4c1cbd3191eab5c6c62a0350ca8bb0443f572a528f721fab20e298c9fcd163029538e896c65b9dad15726b56162cf49c898f5fa53c7c0bce22dc450a3b63ba90b54c7a7861c520bf6dc34f86324327c8d6687cfb48580245a865dd512554277cfcfefc50b88fa2f413b68c8c0096c9e164ae720b9df54481dcb71896ac46a9ea9c44517dd3b8502bc28c7629bf7500c1fb83f2835716c7960679d30758a31653f68999a6a95f1ac434bcc628c77d85a70c1e9587a5cdc31831a2663725afeef0bae8ad9c672bd49c8a1ac7f86d006747dbf7f40dd4b9c4f7258a03ab7e146973056873758c2eae76800a4ece40fe360486f34cbbe57de270fdad9cd06152643956ec9d11791ca20a010be690cc8ae2a553cfdb20d9f7');


--
-- Data for Name: key_packages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.key_packages VALUES (1, 3, 0, '\x02ef737a2f4d12d5fdf8f4aedf0302ca29e3d165685aa6282e983569081ab5b0', '\x000100050001000320b1f46b82c332a56653a608d383016dd4f317b498b1c34d6d598ce40fc05e962c20a5d4a1717c81f16d8ef73b0e17c3216cc4051890538596aff14ac0139492a962207558480bca284de8e90be18283ca251aef10d6e85f2d1885467412acd52dc671f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658207558480bca284de8e90be18283ca251aef10d6e85f2d1885467412acd52dc671071b000001a4ca4de65c58400aa2d686d6912de2de157f7132e727e5de67bc562d5dbd6225548fb221a797c683fb119550a9253c7e8907444956999404803286934c8a9f527b92728226e801020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404061b4f81097c377403e8f75b5cc258562add065caf9a1e697a9dbaa1af5a7f43c905411cb5dc7472601df5e2e2e7aac39317869b7c3769ddf66b665a27a02570c004040407ebb34f8deb0de9bd73946f9f0a25b0d518a75a2603c1f44ddfc06a4f29bf3338b63bda3b848a972c1236203a84b263f9f9c3e7914da8c38aeee7163e21b05', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x050f4684387581da8a3ccd3ca9701e732dcf7c88e543c5012d8ea99025dff419', '\x000100050001000320f61725049a389144dd6afef84c87e4e88eb2b0a2ff73bafc5bc6b3ea9f6a945220abaa1907cfd5567479a4a0eaab2d0f24238e7525a933b9b4bff73355ad37834220a740642981822703afaf41f999e4e39f35b2afb80b09c550be1cd549e1450296f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a740642981822703afaf41f999e4e39f35b2afb80b09c550be1cd549e1450296071b000001a4ca4de65c5840efb08ca7e2ea9589e0d2965375469df3d92091ddc6c3a15d84977289fe8f19330815188f3f1dc15b532d4a66a3bdee0660c1562807a0c6156a97e3b7ab3a650a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404009c3c2f1b11416f163f2de4f9700e5103d37493d5ceaec781f2f81f3c5f518b9dd32fb79a9695a705852a5c8060f0c0b09f293fdbbe940ffffe956f52fd5510f004040cdd2748c2f5c6c87708f3eadc1a2d263e579e3784817eeb816b692dbdca34da29810304e55d81d6d28a4b56bd872881a0ddb21d886935823cd8a1124763d1d0a', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x0cdf25aeeb66007f31722b0db941117bd91ccc8299f5b430b269217eb83f72fa', '\x0001000500010003205591808ab62dc7459104345bc2a29d60896ef6719ef96b861d9ed66d69dc88332096939ac31563b319c369effabe5ec2d59d61ef1d2cac40972ae9a2d69ce07d62200b1a4b9b7f19a2b89df45e3f8f521b9a7ef08af595a40da2dbc2f91337edeca3f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658200b1a4b9b7f19a2b89df45e3f8f521b9a7ef08af595a40da2dbc2f91337edeca3071b000001a4ca4de65c5840212162693d01268582de6b89c90dde6539909bbd4ff1d25d4fa768447358a94abef76b3890985fe0620ee6efd1930f6747bd1ed761b0f81f215d7099ee428c00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404033e69bc19bcbe9429c4f2c69e9bca6a9fa64846d561fa78d29eb722387242c9e7f22e9eb818cb9a5d6eb6591a53f8a666565239871c29b480fad8ed236769c09004040bd52d2f9617c4789d8e7b321eed332157b41dc6e1bbc1a6b1ec42ce14811dd291bdf6472bf316952307f058a89308f920996677c129fbfb8b621008caeecbf02', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x0f3e6b81a0abe829a3a94a92a3e492b18649f673ae402406c365df597710627a', '\x000100050001000320dc501337cf0eda1fb8f12773f7c2c3a39ab5bac5194bca31ae23937c7c83376920162e473d300a66362944c9be4c77002050ba15f1b10a99ddb1f09a91f59a3a7420fe9d0da7533c55363659e3087e2f0dc4280ce1c2ab66d8d9b7e4af14b7dfe1ebf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820fe9d0da7533c55363659e3087e2f0dc4280ce1c2ab66d8d9b7e4af14b7dfe1eb071b000001a4ca4de65c5840ae1fc516814b59c16eb1bdeaeec8e6afe543994efb8e7c93eb9ebb5caa965c6f26023a466c7708ccbdf61c4aa71263918de2fbec00d2fb2c08154694017f2d0a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404062abbbf170907db354cd653c58d3e6e1bda34fdaa870f6cc950ffe83227310f73951976b8dfe7addae64d4d7e1946d88ad613aa234fd1ef83e24391298f6920b004040ac35d30ee0f1a712e8bca17719afd0a3db1b9a8a89925909e3754a0d0d070db773cab7296874e536e1c06fdb207f088f0341a989c47cb39cfc7960f3ba8ee201', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x19ed654c1cce79f0413fa2b065b90008759ccb3c010e676f416ce9d43cb61267', '\x00010005000100032088488110fb183746cc1c9fe37e1f437b43c5f7b4bb82df91aff139c1d2d7165d2055bc0e41350b27d99f40d59d95e244f567876fc2ae9f1636339a347cb8cff568200154ea18598a4bc2e153d7302663e6b7ccf2754a9cd72e6ff20d14f4b623c941f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658200154ea18598a4bc2e153d7302663e6b7ccf2754a9cd72e6ff20d14f4b623c941071b000001a4ca4de65c5840ecd300fb9020fa5f74c10bca998304d0634bf75286db80390f566b5d50aacfb35e37722a8c333d332990634e69178954422ff5724a293367e5b05a7021e2b40b020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040a22b845bc2408438e4b80b8db2bd1accdfdaa7b32ea0fbdec8a4de21406903a151eb99a8f04c516c2980d4a370b6be2801828e628617243970ade86fa7df4f0500404040bd8a3684b090e35ce4b432978bc318c5b72c3d4f9733b68acd2c37f58bf27a5c7d5b554a1edb0d3b9f8711afde262e1235687a38cf4c9d2ba861e833e40f04', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x1a25149637c67e142abecbad063b952f61ee06595dcc7384eaf9cd850d883a65', '\x000100050001000320a445241ca77b626e34d397c67bf8cc17b7c360a247ec952fe7842f8b888f77232005185ed42122e31f60b989fbc87fab1a46e6e0bc729b2542c07502362c0aa826209551298e99023240328e94802e4d4ac629662182745148e4810d4b6a53fb99e2f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658209551298e99023240328e94802e4d4ac629662182745148e4810d4b6a53fb99e2071b000001a4ca4de65c5840da07137a3c64d6f1136744fca903aa5126594a31a5a4c26e68cb8302699eb699b23503ee0cad96b7c0f535a00652f92620cacdd4628d11b75d95f7f3f1926b0b020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404095fc8649ec2d402adbaebf10140f98cfd4843f9b8731b09dff53b61e0e5bf597751b56b00a4cc4f25db31af948daaea3ebec560ae304cc2caa156454fd1ecb0d004040912372d037a700c01ecba5b68ecb49c6066be422830bbba96fef05c34c71235c54d1cdcfa0f97abc0fcef107646cb973c9eeb938b2c9644b25df3f7e08741e00', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x1c4a73693d58fc245262f2a42f3e6b889d644b946a57919588719b49dde30feb', '\x000100050001000320e2db611b1e1a692ca0e07235b743943c19fe750b060f050c12bb58445a3b0f4c20e0d1f50a8eb42631a3b9c6c7c775f7ed31aa4807a24255d1885e5c870e61867b2073843c53822287e1c2fae3420a252e6df2d5d0d23480d6f81e0b1b6f9dbe733af0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582073843c53822287e1c2fae3420a252e6df2d5d0d23480d6f81e0b1b6f9dbe733a071b000001a4ca4de65c58405c3c615ecc00c0c99d39479f8dba617d9598644b86b6375bab94bbe9c9d3f0580b437add353ad279ae9daf7168285c1906951b171b07fe201af954741384830e020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040aa3158fb8b7f60ffed7af384257ca24538df3214cd01756baeb1f368cabcf24c8eb74f3c36c35355824393e65839bb9a283c7d71281c6c9bdd5a27cd871c9208004040473883bb611bf6ad61b17581a092196aca2958073e0a29bc6d17fa78b0e5a1279e1f9ac2e0c3c94064edbab38e8a1274abc7ce8fdcbb89c4a0787232a44f1508', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x2090694f23de86f1ea8cfc75203167414917af43ab6e79c8a0ee41bd20fb4222', '\x000100050001000320c0fa9bab4d34757667b176651ef26b7862e839ef5efa5e079cb088660906cf58205b69e91af1c3e510f8b70e360b39d27ab9e584021df65a99eafd21e5293c937b20cde97db1f58962572f12081e8f0effaba0f444a15e1eb4ac9c8659c947c920b9f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820cde97db1f58962572f12081e8f0effaba0f444a15e1eb4ac9c8659c947c920b9071b000001a4ca4de65c5840a99d787f694935088724bfbd659aa251c4bbd9b68be6fbf9b9babeb0ae270728d0c724571e46b3f425d25f7b11f6f49e8841119917b4507ad56dc17ae6ddf402020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404018bbf3bb308a021fd958d13ee79849db1d6b781681a0328a180cec721b608c51c46439d11613867a4b17040b9293bf05be7dd6cb6aaad644c5f980a6722b53030040408dfe114230fb197bbfcc8c5c2b7ab88515b742de30fc71696ba94ae38390a56fd571c1cdbdb3184c4c98489431124ddaef390887cccfcbbd640646e16f240401', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x22be8164a385ee000e3f96a6817e60ebfdb6d14158c05fc713e8276424bf7fb9', '\x00010005000100032086f956c90268e999989a32d7d3ab1273dc7ca0f83f4c8819ba81186535632d6720da25dcbd4a28f4726877f6b5ab4f2ad6fe4a819b5e133dafe4365b32eed4983220ccdcc39f9097aeff43ea33cd538311dc078533128525b2bb0a4a2677e0b50e26f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ccdcc39f9097aeff43ea33cd538311dc078533128525b2bb0a4a2677e0b50e26071b000001a4ca4de65c5840312e93fd8e04ede455f9f2042c713c5af37e8645c457bb68839b75c67cddd78d867e00c701d06b7892534fe1256354d7619d7936a3d976ab0c4f3cf23de04e0b020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040401c51262ec1543a762c65409fbf5affe692ca63895099073596f6cff657320f70cf7dc255f972df95f694553cc1c1dd1d16b03ee406fcad8626579c77eee7ef0d0040402b92c6ea67bac5391b49268f8019e7f0e4bf1598e30431abee00e76119dca17b4f7bf3a76ff528e3824bc2839931a37b9c0e60ec341251fe0aeb44d0eba66f0d', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x27659033bbd57df099fb0b9eb6ebda0f609fc0c52ccf66b6228b673d4a1d457a', '\x0001000500010003208d5d17240e62a40faec2a4f2a6145ffef91c677ea580b2e7ff2a1e7b5e7a930920344740dc46c188c26359aba9f1e20f2301367450db49ef27fa1d2b01c73a7c2d20b2bcfc181f732035fabb01c71c97407262b3d30a53ea7ddaa45108c2355946edf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820b2bcfc181f732035fabb01c71c97407262b3d30a53ea7ddaa45108c2355946ed071b000001a4ca4de65c5840b2239b911f88ac99daa98bde7b7a5167666e480a9df2e20ef0ba842c96fd838e562faa8fb274b18234b30db2ae5ccdaa621961e8771da95759efcfcc5e421803020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040407f9ff7986eec63a3367831a0a84553eeee433c8d99298d733c724316bd3558f074e469814f95b8e9d38e22a7d29c91f62ff8a2932e54e0dc5b08c8ecae1fe10e0040400d4664bff14ae8618fd9a6afa782c87726449a8e4819290584a0993e2a582378ac1fd4c9f0368a51307d93b17017875caf50aaad075fa2d203ef6a1518ccb004', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x2e54f20e67212e0859dcab0b8e8e2e94fbfe055e619a48d394f087706f333312', '\x0001000500010003207e1aa3e879e9e6f4077f73c46cae479cc56a7043bffc456b0f659f3ddfa09c3a208b923bc32e49c01238b4780dcc1cc4d559f43b81faf3aabd90bdba9e85bdfb3e20ca1138489a58fa5683b5cac906afd008bdb1d747f4b2058642319532571e4321f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ca1138489a58fa5683b5cac906afd008bdb1d747f4b2058642319532571e4321071b000001a4ca4de65c58400996843f61a7afc2c699fc3d3a1e6cc424cb669660b1d54c8b2d9e4623903e5406ba9662fe26ea326312977a890e788e92a615c4de8e366e166a238c3cb1100d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040bfe301fd938d2e7fb9fb316acbdea8a1e6d77f0076a904216e9cd0596f956f6cc6b77c6863fd03a75900f959aca89caff0da6f42eac591f47591feda5fd4a509004040a32d4cb8c22118fb7b48e8641c409ac39ffd2ea7f09d89c5b770b089f9d3a06e2a9f8f97c34fc9a1fa150d2a2fe104d53e8a20af6201c60af2b94b514b8eea05', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x342d6bd23051759c619670a27a759b068b3a9f1cbba52eab82907d4736a6d5d0', '\x0001000500010003201fa2d5f782f1d1a832f679f6868b66be2a3ce65ca4c434886877818a48c09a632040c58c04c5bd659a2b5a871734408b0598afc959f937a5eda81dd04e349ab06a202583dcb8022e98fe85bd3cd917dab9a46a946eb8e536b7d53fb7b68ac9fa524ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202583dcb8022e98fe85bd3cd917dab9a46a946eb8e536b7d53fb7b68ac9fa524e071b000001a4ca4de65c58406d7051318a7923e211011398fdf4ac089ab73968ff6b1810d051ca5b9df8aed14249e14c46242df07c8f211f3a47dd28fb1e925e14a88132b7bf7d7f00b3ad09020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e7bcd3b1c55e84af897f0e96bc47a7381edb1729a29d7067712ea90ef912f8802e3625c6aa5ba7f2529f49d3da73a4ee2122b6e6c92ab9ffeef8c11d4c09a30600404040f263dd3c83d462b7129da23aaadfaa22769ac1ac095ef01a2942d2dfa66131e4ff2a82afd9cf76fadff474401391b056b414743f5c02babae20a5775dc2c0f', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x358daf29f8b374f9cbd885060485ceb95c878bfdb62b7997da3ed0afeeba488c', '\x0001000500010003208ca0ed836d458d605a003de05948b25f969835b024c1ab592dedd379a9a6687820067834f46e4cbb936de30a3990a06e060a6839032893b4ae51ca9bd76d93d13020701e27fe0bb8e60b8880207846fab46572df1ae8e910060b4da163ad9b3021b3f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820701e27fe0bb8e60b8880207846fab46572df1ae8e910060b4da163ad9b3021b3071b000001a4ca4de65c5840ce408be860abff59fd64c0a29476e2bd8816f8a7364310095adcd26eda7d1d9fbb751d66888d74321de1edcb8436f99cdbf43f3e9022ae8d9f1265cc973afb0f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040406285215de2b5bd4ba8f8936920c52b91f97620363f5dd5e4eae222676fd59e882c7832236069105a7229819a73440a33f72d3849d53d5afd1c5d7be39af6da0b004040f77593ee5bf1ce32b58cbb83418560c0aefc9d15397e1d4fe68d601deaa28537e076e2ae77d12e389096a6265e0be9637e989c24d3841b8d18e7b382cf33590b', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x35a2e82e84c51156c631bd9fa68b8e1077615a53283b25c86c72b581dfbc6c95', '\x000100050001000320b551273661383efd7d01a754ebfaa8bb7abf2d13f1b685e79626f708664a043420308cbc516e99785b593fee50cb5e72af7673530eeb94962c32c5b6e8a0f8bd6b202c66a8fd0e88d3f4bf03c62f4b4871dd53ca93cb61c3263fdbcfc25a513343a5f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202c66a8fd0e88d3f4bf03c62f4b4871dd53ca93cb61c3263fdbcfc25a513343a5071b000001a4ca4de65c584043857d183a553f6cd274626e2414b1762c04dfb26cc9049898571e8275a2ee50737dc5c0e95851f9bf8b3cc0fb284f6bfe2116c985560cb9338856546da7c70d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040d86bd0fa5f08120a035c8a34280853dade0b50507fc292d17d290722b2886d7861c1e5e1e4b056624267462b7fdbb7bd24473b852fc4ae326ae63a7935c338080040407f3a97f42b4f1e48e14dd5cbb2b8c3857168c8004101dcc3175bba01df9d949be530facc439bad3461d7850e8307dd3f4a9e77ab1c59c5078ffa8b4612025c02', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x361c4e96b246d32760e88649af66ffdee585f5f6cab079646a2ad1b3db4e4654', '\x000100050001000320c1f6e2f88401f6c0f075e2e6a2dd294c37112e067245fb2827b15af39200a6732075abfda33ba5ecbfe100f9dfb2d3ec96ad49a1360c55449b127c8a9ccc09801220ab623abce4f4d1fa01bdbd8cc6dab12c741db280909d33d681a9d6f944d7a657f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ab623abce4f4d1fa01bdbd8cc6dab12c741db280909d33d681a9d6f944d7a657071b000001a4ca4de65c5840fa1eafde1a42a76d270ef95912e1bdd4a5daca50f48eafe9c8a6c8b2307469ca3afdc415dc86e08c0957800a3b9fd8faed635b6df033567f3a62c08062ff1303020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040781749cfbe3eb348e64803b4111328b0cfdd47853886a31429cf5fd807143996395e76f834f6ed806d0ea21e323caa7674048b1f2ac63871df80e0f392d6c6030040406811f512bea23547721b49580ee2de69e968cefdc31127e54f42260388ed45ccae69ebaed9cac6fcf11fa27fd31286d2429ecdfa3b142742d78d47c21b2bc90b', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x3b608ac01f7408e5ec41bb4ace5c40fb375f3be03fe84521e77d9a1a0f39aa9d', '\x000100050001000320c16a5ca07272c0f88465471dcedd680ffeaf3802091f49d5d7729280a317712520372b946cfcbd7e9955fa5ead21e326fa6f9180591be6d28741f8ddc98fb3b0032075793d2c89fe2136b2dc1e58463e94b622a61a261f95b1a2f3444409cd537adbf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582075793d2c89fe2136b2dc1e58463e94b622a61a261f95b1a2f3444409cd537adb071b000001a4ca4de65c58404daf5e1daafea6a051f61005f8bbc72d40e26fa5a6ea315bf84b74bec930d9ee2728f3baa4b0c33234185c2c5585c446167b61cd8440f179d830cc4c8b6fc102020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c52002381e07ce54eec8212cc07dbd68d28e24dd47fff21bdd173ae1a33042c2b4c4efaae0d8cd8fac5f438e6ed0bd113f5c1fd0af59e919894ceb0eee3b6a0c004040b2e359851bde68f2851a942c4b23696b20408a828817a7a5e955cee17649a43b408d33a733f40d00e15f98b605a850563105f7bcae7da5b27c4cac05376f4508', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x3dad536963eacdee620bc0a304e71c1f8caa103e6f440e20e7f57f8b14783019', '\x0001000500010003206c58b9258a130bf3b8af3804c3f73333b1d86aac4a692b20f253b58d1b8cb86e2050f4d0c4c03095d28f1368712196c01a6c603037696388fe750f131fe23a636920f61bc1bd89410b3cdee8180d22626d98fc2d4ed9d0f837ebc7829aa0bf1c2aaaf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820f61bc1bd89410b3cdee8180d22626d98fc2d4ed9d0f837ebc7829aa0bf1c2aaa071b000001a4ca4de65c58406c4e521714300c586bd58f042468776a81edb532baf574a6839fa5d22fd2ecf91aad5f847de1018a20537e84ed4fefcef5898997f5e424935babb6ca44238c05020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040d94f71a5d5e360b0baefa7829417c603f4a00898e583383aa5296dd3ca7b7972d6b70d1fe7db9cd6f38a657eaf72f114f3eb6edb7056ef98e3ad2aa052db5906004040b1296e3e0d13743e3ce106461058c43560bce1779dc21e1ec29e3ad25c76f3d17c9fe2ab1071e5dff2185e0454ea794fa6fd951f58317492c8fc3ad102e50b04', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x3ffc6e3c903dc3d43fd20928e9fb0e596c4e651b0a20a795a2d75f34e95bc901', '\x0001000500010003209b6c6ba88bf0376407d412a4e50bd70bf26cf714b222b7b920f32be838b4c7622017057ac790b4f66fd645a33781c44681472fca9e1396b7719a5a1b35f2d7b45e2068c0558c90c086d3c1ba06f0cc3937860ecc52207078347381b162aab07c601df0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582068c0558c90c086d3c1ba06f0cc3937860ecc52207078347381b162aab07c601d071b000001a4ca4de65c5840ae93e47ff353e2a560dafd309694e998d3fe2dbe20a849fb29ae1e5bbf9fc1e3af8be0f2d13d516820e9737dd478ee5cf230ba964b1ec1581c09a68691cbe205020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040404a578cf251756788077befbbb2ea40a7ef4c9f969b59f5a803c8e86e89d48303a2ced9385eff8a17cf58a38d5c49d60bfa139e519234ef83ead23e1e9ba7a4090040400da1042df93c4dd4e8421c3a909ba7eba24d492a3e2bc7c6a9ee2eac16880fd8e59b8a5c4598c8842413a12ed80b5c2cf695e1fd493eb47da3c5df17e7f51f0d', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x4242ea652d3492c61e457e8026435bf51e8508759d64f7a4de30394b554d3710', '\x00010005000100032068d797a340071685308b27dd36389a8439dfe4b8222cb8a6900e86642422f81a20d363db5b971acaad5b718b8cdd5c6b888ec8f3a73271f5f77459e96eba224f5920fe50f5b9d125bb2a525fc651b169037ccc47cd5260c19befef047ee7179e2c53f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820fe50f5b9d125bb2a525fc651b169037ccc47cd5260c19befef047ee7179e2c53071b000001a4ca4de65c584022c61fd2b626d3895e01fd86a4dc791f68daf84e24b7c76c3f2feee332a48558615d6290ccad9e7b633e49c943e386ddc8e6990e59e4821b0eaff0816c34fd0b020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040aabf5c5a85191682ded342b930907aba102bd927dfc6304f8f65644be150ae138be2d27421573b4c0f84b11a9c323de104cc3b7b66785dcc60b7026a518af30f004040f999253153e8caf278bdd81d8898ea6b8650306b817fad036e2017f3db46df59ea5963f7efc34c9a11a75c86f330141e7e1d46eecc140c81bac2140cc531d707', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x46d0c12611549dd459813043d79df6342aafcbd9566efbeb37390670286329eb', '\x000100050001000320380eb44434fdb503f1e7aa41e8de2b699a4c7a50cd82321c3532675c56d9e72b20d6d575c94836a1201366d379a8719be1009a72101d9b1cca4b5878e7ad6499282049839d02124a9c1a94d2e29405f9a0e5dc1158c4daad3ea8baaa5e458ec46867f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582049839d02124a9c1a94d2e29405f9a0e5dc1158c4daad3ea8baaa5e458ec46867071b000001a4ca4de65c5840568b186f997f6b23834d0739c24c3a75729cbc77fd7ed61c3898bb75085dcd1d4bec286921eeb86f936537b934fb9bceb25d7c925d396e016f2297c4f948e90a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e5144e6ac9787acc5fcfd2c09135caea9beca227f4e2a1c017cadefb7afa5e8bae6dc4947b5619fba5dd7378dce461bafb7a2b7b97e35dc6b1d6a13506241708004040b8d61c198bfea191cb6a27fa8cc8349dcbacd826f827ffd2b63bc59ac531e4ff5888b51470b13f424b6238b5ddd58485d34894cadaa5fca5f861dc1fd09c650c', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x4e30ed59f091ecee1ff6594ea25c1026108ff6153061962c56eb060cf14531a7', '\x00010005000100032043ebd228fc018773e1f3787baa130a6e6dfde58ab03e6dc1f72a3532ef4cbf1c20617f2edd1156a59d1d579c53915739e4d28fde665d8f277d614bc1e728077f7f20bddbd38a2d654c83d205ae92f698d31df6df4f9d518025ca00d3d9529fb15972f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820bddbd38a2d654c83d205ae92f698d31df6df4f9d518025ca00d3d9529fb15972071b000001a4ca4de65c58408239d99eedfbb73eeede6f52f8d643b736d65065f38f519269a60af82880096a5dc3969d0706b72573f50ab541297c2d20a78fef56b8d675084203ee46f4e208020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040d0e95d81a0decc0a73bc10e627f41494d9f93869222cea8d0d2ce13facf65b72064513e8dbad142db77d426be525bed453faee9edbbc4966999041dd62b4730a004040abb8a58a34bcc56f7f18bfcd50011473ae23740764d3d57b3c7ba5795b80314bb5b19d51e94d7f17bb881d6cb92a7d3f9fb304b80f41f7f1077c86234405df0c', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x58588e4e8fffa8cd1525e6e9618bfa751c72b6fb90ecc63cdf4ea978a564a6e3', '\x000100050001000320f0589df362fe6b7b4966a3bfc8fd07a33ae6e47a54857a4dcc7ef8cc0cc0fd6820517b5ae14dfc11b722d441cf143efb838ecf59450b5ea5571319ae1d6c40ee43200b3b4ffda0b637c298d1c48e0b468d6afa61ccfb5ac398b70f2d123b858f1376f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658200b3b4ffda0b637c298d1c48e0b468d6afa61ccfb5ac398b70f2d123b858f1376071b000001a4ca4de65c58402f1b7e3bbd17a80cdccbf8547371629ff1aa15d249d0cbeae52a6d9db7c3d6c90fa0240f4829fc0bba71afe34dfa25c68f5924d09a8e253c011042045ade210a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040406281df1bce128df829e1c9216c7437a750e392d4e7d1f0e7d81c68dee3004f27003cc07116eb182072dbd419c3843d182c253875f2d19126d9480609502ff20c0040405ddadafce7c170f54b0618eaa1ebd7579787e4ea047dd0e9b1e499b6bbd9b4a847b33800e2ead78a0a497be6c59372567c8da8c4aa058426142f31a494c4a30b', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x58c53bc258d186cfef2a09a003097dd736ee47b8d5eaed6fc5919788812e5d4e', '\x0001000500010003207ba5503e47f69afbf327bbbd00f5ba2503cc7c0ab38f85ce897fc099e923d61020ffd4f23b1d1d52c2fd7be4eb38ed058ad8477f4771f385b8da6ff1be3e24da2d20ce3906c17d759490c1fd42b1da3de73f27e47efceadb8677475621c7509d7a0cf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ce3906c17d759490c1fd42b1da3de73f27e47efceadb8677475621c7509d7a0c071b000001a4ca4de65c5840ffdb461f64c86d4e12b18a38a4acc88358d489b367dc6be579282b8d323ca1e3089c4708c2416ce9d5fa54e6daf5f6089e7e093f197e67b46946b3099d39560f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404040a8df72da1de8f4f59a73e76d24c1747ae6cc1183bda7568eeeead2baf578e3d1a0bc712e6eae8aa82d07ec9753ba81803296fde5a013fda992be542c25fe0a004040de407fa08429b15d45266ac9abd727393331bd78f206a83ca08dddf406eb055bec3ca56a87b215ce63091645259521d4165e5a4aa772f3b8ff3774e02a1eeb06', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x59711f79da88eba9207320e558aac931547e89f367f835e527d2469de9bf43d3', '\x0001000500010003205aeeaa2aabb3fbbb0aca4166a6ca185bd9cfd2035077a52851b6494819f2db1120ff9536ce0ce1b9c6fcb1efa8c7b305990bf3084aeee2168e82887ee7f96cc07120ccfd91b5e7c87a53b28780f43eda4c86915aeeab4498783c2755d27f298a0c0ff0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ccfd91b5e7c87a53b28780f43eda4c86915aeeab4498783c2755d27f298a0c0f071b000001a4ca4de65c58409179f3d2611457e476aaef9394495de57c9a0bef9debedfb3bddc9ea90463dcda3dc4664cfe06cb99b99850235a96cb8b0cf8a8e235e98a1312972ed80119400020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040f2fcdb5e9097991ae157509d6d2211707db845a49047133c8bda30caf1272322a1eb207af57f171df47baf7ceb7aff7bea99be1084e5e4dc3b4761d435b77b0800404024f4b0ace46e49c291784bab6c68065ad41378b408c0d18344b9198299ba49fee96a7cf22067a094e39b11afafb2fa08687a15450a3bdb9014309bf1f7b49f0e', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x7f431c1894ded4a0d58eb186b1bc43d747b36d6290fadce99ec6a590cc1a4a88', '\x000100050001000320c3b3c85efd26d270953b8d53bd0fb2c17c147ac3f389bb13a97d6e38883b520f2084acd35e075e1cf38c9cb94aae06f723b9081c1af9d03a0d1a826c139220c47b20846132abae858fad6212e1b41c0099351bb482d8f4f8798d3eb76a231db3bfd0f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820846132abae858fad6212e1b41c0099351bb482d8f4f8798d3eb76a231db3bfd0071b000001a4ca4de65c5840a77308b1c36f3f1b687a9065f2ffd9c8517e8b2d410fc442ba4a9568f5e1fdcb3423097346bebe570e6df43167a2ff0deb08611060d8649a135e9aa3e4ac7b04020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c3d19c71b0230769b5a4ea61c49cae8a866a0190731f82c4841a5c30f1ab027fae9be66f18fc30a304511aef3acfba21e94317fb33c89088d937046ca915db00004040e82763708d3af8faf4ae37a37aa96dc19df6711fdcf98c84519659d97e47238115e713fadf58aba93fc98b861fefc2ef375f2e8802f92a0a0b6f6e7f7bc39e01', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x810382672785ad4f933076c37820fe9fd2a1faf23ce70515a6c5db4fde802d72', '\x000100050001000320253de23232ce9e85b312f5b8dabc5f58c957a7218e902d4645b3b5b1b53c942e20d0f73a1b0aba133f28e174be8e8e0a1d731ee9d171d3243e58d76eb882a8de7e20c140958e3d8c4d26f41f25cfedc737e266e9277f125d0ffeb225fee147e7dfc5f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820c140958e3d8c4d26f41f25cfedc737e266e9277f125d0ffeb225fee147e7dfc5071b000001a4ca4de65c5840551571e415ffaa8efb60456bd9c80a7c14689d8a1ba7ca1de499bfb3ab50da2ad9eb052b1f2e248ab4b1707362580bb237bc0587bb1ee6364bed5c8654a8a700020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404019fa6fe744351c8ae339436a2ed38566dc91a1182d42448d0ecbf475afd23a854e7c495fe075f80499eabbfb1c66373cf7ab06d8ddff877e23e4fb879111e80a0040403956a377839b95d1877f343aa7e72be7e0982e5abe0a0d637b0f3d33d8746db43f76b4efb2b2920aad883427160142d8a2bcbe3e2d7c6c46402d348585bd6607', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x82adce805acfd9f1dcb91439171cefc3d7dd09e3e159a7dde0ad599ccc1e56e3', '\x000100050001000320a4380adb94925a039e57a47e2da59db67899e2589b4985b052abb07aa764e02d20851ef1f3ed8608dcebec1a0f00c8dd67126bc1be246c4ea2032d044aaf1a2224209ecf38694205d10c9e039a3c180b4c6b732959ef7b0774227ba9a1f750cde6fdf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658209ecf38694205d10c9e039a3c180b4c6b732959ef7b0774227ba9a1f750cde6fd071b000001a4ca4de65c58403853edc3ccd71ed14d8f6f549d1210497d3fb7e030deb0073c6f25095b04aa3fd9bd3f19c057e8e9e5d2d78cafe71bfec7dc1e8696ca37a8ac2a823d9a96c404020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040369663465ede4edfe3e99808c2970b36ecfb249240de9f471d59afc3ef3a6b4b15c4eb964611fa15d05d7410db64b7023798c5d3008a6fe9beeba0031be23e08004040582fcb26195dfb1c1f10a067be275bb8b6d2b05dc82d7f6dae994a7e4b8e1badd05a3b0449e53ed248a4f3b09960c0c0896bfd5f0bfcf50522b9a18e1263a508', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x94ee3a2610d84c1065c732d9a592ff537d85236920b58c016cd47ab4172013c8', '\x00010005000100032062b5f3fc79e84c297c302189dea3f004673758733aa1a47ddf77509ed67de84b207f751e71cf41746f1ff0455651e40763a314410290237e556091fff7aa58b429206baa8493c800e92090b0e1ceeca331a12f6f62b09e56d1003b3daa6ab9e326caf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658206baa8493c800e92090b0e1ceeca331a12f6f62b09e56d1003b3daa6ab9e326ca071b000001a4ca4de65c5840ed60953d8aa5100003f6d1b5daf6771f3a4022e6c02f517ae5630e4ef2f96ebefe12acef443b851d9051960079f2bf5b5daf915b5c4434a31fcd303c22e5a903020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ab89e09448c23f0d8d4adff6f5e6a0a3ed9dc81e05a7c956154af11ce1d90f1271a83ff5264a75c9b1a5129b6313ad2201bd8f1fb421810e70d178667b625805004040c43ff35e4650c1dd480790fe9ff5c5e0f427b86fdc8a80d824ed7e975e9b0ac1101fc964f392eada1aff5977c79f5fc096b48439d35506b626ce94e5a3056100', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x9581a61be50280615120ec69ae2594aae08c77f80b4c403d24f4cb949a5c08c5', '\x000100050001000320712ec07c4fc95a09f54abdb20c490408b98eec10303edbb449cf5d3f209096372083cea16684fe079f8d52cd10ebf42455ef90ee72f9bac79aa2ce053d933d030f2089f141cf9a2280bea906740bf5c2c0bbbed27657c3f0d286b995592585302b92f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582089f141cf9a2280bea906740bf5c2c0bbbed27657c3f0d286b995592585302b92071b000001a4ca4de65c5840e771d04348bf0616f0d23080a1a68b1f742d0eb811b5997a4ec22db7adcc56ade3bef01027b9fc1dad7083721d0de67503a010bf2666238d0e3e615d2971b20a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040130c938940fe579b8a5ff1ab2a6943d9684663c3a3093d384659218883a9d21576b2f59242e5527a743fb12be07a46827e628802844c33e0ca7afff4eb1878020040405ea0eed5e0c402f94966749131c4d41686f6f5808e35583c9187eef37504099d0135a06d3cb8352a3620af81474280196e8ecc3a9d872c187b7229b701573e03', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\x9906f6927bcf9722e68fb174cdf5fdf5d225fea1d95f46ef80301aadb8c191c1', '\x000100050001000320ff2f03513359b44fe5a2a0f9f38dab9c7dab5727b7c7366f58b7b1ecb49a5b0f20fa883b699e328b85d8bc487947a444988fd0d8ff5ac8987b922574683df79c4020a904a58892ce859b79c3352ac9ebddcc44b621e89c9f3451cfa440b2c4682c39f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a904a58892ce859b79c3352ac9ebddcc44b621e89c9f3451cfa440b2c4682c39071b000001a4ca4de65c58401ffa71bd4319be40cf6bb58a70d06283f5ff450b3943c1d2dfc371f20d34bfbf23555004e2f0b0728bfb0986a5da336ea14f451c6e3e6c94a9e3608291f34405020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040406fd66853aa1f909088d09cc26684ef5326e2dd39221131312751ee17cac3e721dc884c3a676645283ec8846bdcccd2aea861bd0ae5c70f1420aaf7aad7fc1207004040b17dabbc4419314d625a762a2d0b34563d0add76029f8001a887faf520664b770346e945cf66205f7ed3e6f59941c38052c227890078e21f9330eef8fb58660e', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xa6f479291d4dda5e7b2a3f75cccfcc3ba1b699b81436d983d4abaef463d23f85', '\x000100050001000320b31ea1201577dbb75e71e774ee05ad2b7f4dc0a0090e43cbb2c72a916a347d4120d21ec42f17dea326fee0a2a9aff6ff7c184c4762053212964b645339e52c774c20e1f089d8506319bbdc30ddc169e719fb6bec5bdff1aa16418cd51b384958a77ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820e1f089d8506319bbdc30ddc169e719fb6bec5bdff1aa16418cd51b384958a77e071b000001a4ca4de65c584075f312ca6cc6261f686ac44cf949577b374b723101fd87a35bcfd1ac4267407b51efd6ed7b81c9716e592d2ec75922fa20481d8e6b74d7720b494b75b98f5107020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ff6844346c7c8e70e458aed67c3777d61de845a17a4cc1f508a1df5965607199ee6ae312d3db0c1c3057ae17e62dc17ad44d6ecee3f6383d1a78ed19bc0088070040400c5ac08d70fe690f7f1f82cf16b2a85e453b722883591067b20fa7a83bfe383b8125fe42ec3c1fc50783a5329cc50348a5771e37d576cc8e6c996222fc10f004', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xa70860384eaf25e589224b03e67444eb11d79664a8011ddf1ae09c2ebd530b91', '\x0001000500010003206c047fe168dd97e2ac1529301d9152c0f40d5e40a59fbeca0293ad7e9559c07820f5bc418b51b00fc40e86700ccdbd796b3a12a798076a2489fbbe8a08edc89c4620a7f808b50d99e6a4972e8c16022b9a9001da86bbec13d93b5cdc6f31e80c0130f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a7f808b50d99e6a4972e8c16022b9a9001da86bbec13d93b5cdc6f31e80c0130071b000001a4ca4de65c58400f2b25563a7243237695be42b82b5e0b9366ebdaea267c95db8fc942b7a8d8920be2d75c99a927cb559d579cd59f8953c5a34eb9970c2325a9b554e918bb2c0e020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040405e20b9abd4daad81fd5a8f38a8926e7bfd39354ef1bba3143639efa808a451869a931319ded2e699b1e877517aa82ebb92c3fe62cd616697243555e27cc612040040407cf9b445f2e0ff46e2bacf2062d5a0f1b9fdd29cc9ee762a1cbe086fc09f826f03f8d338b544227b559bce96560a3873548ba67ceabdc21a53f9825760986f08', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xab717081e55ec0f48020cb12b8a8ea7401567e6485c250eb05b48f23f50918cd', '\x000100050001000320f45098117ecc01b6d1cac9aa710c553b9b63a05fa8e669f31dc956f974c20d7c2076258e823e3c1ec5dd3bef7616ea4265751620f85426b7123a2a63237175f45f20e5014b319cc9051758c788debdb48406a756849c89f27bf38c01c61805f40612f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820e5014b319cc9051758c788debdb48406a756849c89f27bf38c01c61805f40612071b000001a4ca4de65c5840c7340ec42eb837e8e3d65c6944167bccfbc26e0ee0c31fc5d15c238f9a56ab7176c45e71b997db66860b4e4eec136b09e7d7e84f142d4c440c2f62e9303dad05020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040b830aedd54b50827a4b346f94eb91920cfb4431e9cc3bbca67666c7144417045a60a4d396b72b3ee182e6ca81204e47018cd7c3da16cd100425eb18239c17407004040ff40c666004607e20060fdf481f342143f013150117a77bc4a9b4106df091e73b4cc16a86e674ce3d3266bc21067a49a36634219983727a1f300038c59d8ea03', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xabf352e351283eccda37948978aaa5af20e5527d127b1fc0e850aaae3f715163', '\x000100050001000320388b331992ac7236eaecf87525713fbcc16e51c560f66a2a325db492217f837420d4c0ef0ee7797c47fcddb83927036417099ec43c5431656186db236c27e96d14209ae0ea27fc16b064ef2ebfe32e65beaf8be8d7a6fc57e7aab5a2be717bd893c6f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658209ae0ea27fc16b064ef2ebfe32e65beaf8be8d7a6fc57e7aab5a2be717bd893c6071b000001a4ca4de65c5840aee11979aa471f693506f07caa8db4dc1196f9acb42504138af1e7a6d6335e4287954d096f2e8647e0f0a63f64507dcf0155af7f87d507e016ff7dcee5ede609020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040404496c585f09bdd698fdd1f040387de31ccf4037403ed35ee4eedee45d2c2a8d5244350bf67ba8bae592bc9a69bcabe580051b14276f60024818dd9f13a02e607004040ca1847271cd9424e7a3594ee5287ea1c49aeb3d89e5ad8600e20801ec0c7b436ed2fd184363bfce303d958d12592ec27cdc1239b1773ac400c31c200b5c88702', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xae6e504b6155052f7564c9493a913f3e3d8d3d73b7393797a7eb3cb4a5f3972c', '\x00010005000100032030f7038134ce1386f8055961110446362dfe84a565ff46ebe455d99091f05e6b207bd2884f962a7dff25aa7b82dad9ac775e222190db7fa1b254d1a48c665eaf4b20edf5fedb0521251a242beab482f42a7fd87f7cc5e16643ae6314359b2c55c4fff0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820edf5fedb0521251a242beab482f42a7fd87f7cc5e16643ae6314359b2c55c4ff071b000001a4ca4de65c584066e9a1cf612be624a82a8d2d4758715daba275b231d4b22fbef299ee8d1cef44940fb15a68fcf28620f4193e1fa1327638c89f1f55f521d3a517a75721ed4105020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040d042cfa7ff814501ce6557ed432ae97185c7c1fb60800913f741fa8edca8754d7d2a8e915f82114a1339c81ef415dbaca52ee588d78c6df0c45a4ef1c4ca610400404049c620e42aeddf0c74ff5b121ec38956cdfac61e8451368fe92fbe5e10e36b2ef4947fd16b8dc261a65da5896e3675c79a4a84bb85164e085baf55f7c66a1c0a', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xb780d99e0888ca8f5fa08e17ed2b188410df7094a701bf18e2ea69b69f7b956e', '\x000100050001000320783be2837f8b3c2d548d2bcd0b4f7192e4c769e5ca1e26933982ca2d8cfb7e02207c53f1f1a74e146937bb528f182c2c115f1b4fa995de087b425af82f7acdf13c2000c0cd0a323f439a0a119680afbbbbb5785c689b39354e9bbc90d25468e31902f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582000c0cd0a323f439a0a119680afbbbbb5785c689b39354e9bbc90d25468e31902071b000001a4ca4de65c5840bf168dcecd6a65fe5bcb87bc0b1bc1371d6fc9841c041de21bb75aed946b0a3bdd438a0d12115d0d525dc3b048448e63e0544ae8e19169de234b0893c747df00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040f19ecab8a4e8c1b4f93bbcbfc845df6f20c5d9b574b7076675a2d8aa539828d5902f076b7745b4d4b9ef878d49d5da05adf5193374c6b57dee6476bbfff2c10a0040407bf58c18ba573e7a135394931473ea329c256f1649733d20c1fd8f7c5204395eeda8bee82f652232967c1e213834f6edb859d000842ad2b813b9f90c0a450b0e', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xb7b01c5ab42eb1d37167ed8114b87d57074a4208818b39a9dbd05e64af048bb0', '\x0001000500010003201cb1545cf6cdbe1614c4e4f43ebb3edee4ca1507972d94e9a908fc89d55b82562000317531f738674f3a503d5891d64bd28d7d0171dd94e615d77487c51a5add0f20737a17c62bc95b17c499443b1881f5980de823c44c8f082703f2b1de34489268f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820737a17c62bc95b17c499443b1881f5980de823c44c8f082703f2b1de34489268071b000001a4ca4de65c5840d7132c214675ed5c6942517d119b361d42dac5de525b70d672e92950a273add143c613d491bc7d0c1b7e3ea416c850b4677f394103e6c5f7bff6b941609c440a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040a56c19d3031dd53c9da49896431dae0c08e8a11ab521b2bad7fcd71733b7f7191b5bc5d32ca718c03423f56cc983d042b6452b4505012c01c048ca055e19670c004040f34e246e0e0fef1a0ec6c0483221e659b7bb7c85648c046b2e139b60d5a183896c7a56f9b118383fbe548075c889182ec3f0cc54f7fcaf23d5a36c398df8240a', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xbd260d42c61351eb7fc082450fd18724dce95936be3b04e2c10b553a3df01bb9', '\x00010005000100032018af615b69cff33ffc72127ebef93cb373e058c572b755a475b55de9399edd6820a6c17e7c0cff5fa254d582e58c6af94b134930eee78e04851722414cc0a3850a2085d223c2af26847b36128a6ce65e10b4636dabdf77824f21d0b22d8fae0310d7f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582085d223c2af26847b36128a6ce65e10b4636dabdf77824f21d0b22d8fae0310d7071b000001a4ca4de65c58408fbbc0b8ee7753272800a1bd049e9b868851c530a98643adc5a63167d97a75de1b94d5646f9d44c647d10eb1909fd9524143e568f16015ca3889860eb59e5606020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040f2095eee52f26a3a024cc9f88f68656dcc340f258b257ba94b505af9d78d0471800e9cfc85aa12a7f75c248a29489b1eb887d78cc3d2f73b4c411b252b47ef000040401cdc73e376906fa94a1dbe2c6d3b59abbea18f77c3d34526367b144a2e1fcc9617517e1cafb05e4f99b456269a68551e6cdbe072782b08aadfe5c8013961fa07', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xbda7ec36efccb514eb1e27e06065fc78c84f1bae37f1da0c821e185154640e05', '\x0001000500010003208692fca95f8f15bab7ab61ec29a61ea0ecbb0184be7cae59ce567563502abc402035433dd9c4cfc9378d0040d62b65f5d198e1e52589971f0c8a7391f84d22897920d0242208d5e46f4baa86f599597f5cb84128ecb8968b6e4c8529a2e71ae02a41f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820d0242208d5e46f4baa86f599597f5cb84128ecb8968b6e4c8529a2e71ae02a41071b000001a4ca4de65c5840b68037fee956b7e8dd3a109e9931bf6d056ac9994e2a83ea934e1eb39cc193fbd7bc65055e3e85d7325aa2803d6c82f638b1d74de6da76180f7d3b4f30f7f306020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ac03292bffc14df695b837fdfd40806894bc588af43659e01fcc5cc9a147054e55f5e22746e62ca0071ad967a330eb607c9ebdbc0a72d9ec4985b0bb6d924d030040402438eb157f82f98135c0ac4886e23a06fc66b3cd2bf3fb623b9bab4bfc38d6cdc6df88a49a3776a65793202fe7dd56d67f028b121decad85ff3d00f74ef20802', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xbf71275bdbc552961a849be8ecff154f7ac49a8c8b42304ab98dc1b578e1393f', '\x000100050001000320bd95d8ae4dd98072f18e490bba1c19c5826397f796965ed5f5640aa02ec9201a204acd3bd37235babe81fbdaca88d3c66f849260c7810140bca839a55e1b0000012038689d0aafb45b0414826b09c2cbf1db93e4399e06f46c86032527a80e2ca6a0f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582038689d0aafb45b0414826b09c2cbf1db93e4399e06f46c86032527a80e2ca6a0071b000001a4ca4de65c5840fa082a600711473fd2d0a17ac39fbd366ee348109571a6b159802b283a80cdcd45853c0f83bfe5ada92bf2cba637755e673b2c616d5fc6a10f26567f0c84880f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ef57b2d17f918264ad3b167dd3617cb5248883c6998eb5461dde2d71f1082df11cbdf471e9062d6f402320fa6b5493f4828c8ab957303f463cb67616c3d647030040401f072851c2624c36d5b2cfb3da80c320ff50c794b284a3505c8ea6cf24ec74cadce13c34cf69f6615f5e17f4e8e32a78c54fd7f12c7f16cab0881fc0f25b420d', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xc1807945e44e96d5055f0b43b15e523b65f4b759c88406c7e0286d45aad19857', '\x000100050001000320f071b86dd780282a92f57ff4f579ef1fd958dbb9b3b800c23be507d1d1ce8d5c200879334777db266f38c01e0d7ddf50b1b30f2ed4c7a86868c23fef0d81ae2e11209e0917237ac9c3824129393389aca39e063e65b75642f5878ee42203b0afd4def0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658209e0917237ac9c3824129393389aca39e063e65b75642f5878ee42203b0afd4de071b000001a4ca4de65c584023342d5fd44d809afc2c73a33691b31be166ead4b14eef1077b3a9d45c58d5ee6f53323eff344c88c0d5dbe0dc01e8d52a803cd67bfa91b5a75ae859f75b5805020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c20a2b8a3d4651549c5f06671cb5cf606bb47267eeda3a1e427a1c9c8956be29bf22f48157cb4de3235af2c416a62f18b1be6217abe4b51b7f31e649e46e8703004040051203fdc85061629a0d426bad64e1b986a4f66767928b5894925dcdd4ec45963e9468e1efb1f67ff21ea0c0cb45bf2ea767e28eb48fcde622c5c51123c8220f', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xc938e79cb06c7f496a20f0100a2d40ea3ea3a31b37625c78cb6913a8e6c72eff', '\x000100050001000320ec03e577f4cfe6f71e1709fa2abe23e2239072600c9a3ec37231ad882b14691c2062fc63da06517833febeacc9af491855788ca7d7cddb9b1bcda1547fc1cc6f6220250fa4f3afc4efbebd6af374a3b1a34196b07e526fc33cdcdbd469c013a09ec3f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820250fa4f3afc4efbebd6af374a3b1a34196b07e526fc33cdcdbd469c013a09ec3071b000001a4ca4de65c584047fd1c151898ba6f60a50d51bdee69fb658da39a66cd1428fa2355b81696fbd5ca0c4d3c774d632e6c951b8f0c8d152857bd5748e22c54d56d1d73ef88c37d03020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c1c2ddaca077bd13970fa2a6a76d3f97f1e34a87b4f661eaacef39a8af98b4dc552678089484cf2840675e5c46c2fe64316cd5a79a2c7ba12049610cf5efb50900404058b2917f6a393f18e5316025dafe7ff7307d299aff1bfb3586b04b5238f8704efa27477916846e5039b0be85e9dbb0565a14bc562f8c92e3543a166dbb53c404', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xccb5b27d7cbf7c45495244fe56339a9b71618120846773aa53d3d9066d808eb6', '\x000100050001000320f0fa46c06a15c62d27ffce8e61c340b0f1d88078506d9d469ee302f41be8b91b20e9547a851f33fcf1c79decb07efb7607d60931c49a43b13edb340167146bac1d20a8af1b6e1f184cf47bc336cac03e658105593a85e6dbaaf5a5dac8c0f017cdc4f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a8af1b6e1f184cf47bc336cac03e658105593a85e6dbaaf5a5dac8c0f017cdc4071b000001a4ca4de65c5840600773c1bbd50d2d0454e46d3f3d59165aae971c656263e0e21a7eb8f7fb2e3983ad896d6780e3182a1f5f942116347f645b3c973d795482e7b65f69aa6acf0e020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040406df0f63f4512d347dcd4c87adef92fd2064d6ca1700dacb60f5e0c41a0e527b5a1aae2e750e4d6bd209628e6d3ff7f1386ba7210b279bf1a6b1506c3a0688b0b00404052e8338411b3fc85c63fcb5198dc40710230e0c413d1321e5f3c86124922b0c7f93bac02f79ef4051e924061e08eb2acf5275f3cd22dfc33fbc603fbbdf26401', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xd66c5a89ad08282e85f31853ed95e76d33a3fb98d2e5a40a62497bfb9f1373f1', '\x000100050001000320a8c161f04cfbefd74ba33e44be4faa86e9e408847a1935f4f311f0689c67620620122685ff25642d88dab22573e71b5f860ddad994fb5caab3f21775828420bd5820a25d3d612ad31a1c63e3afabdb8d37e8698ae858ab06558dad679e50de3d174af0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a25d3d612ad31a1c63e3afabdb8d37e8698ae858ab06558dad679e50de3d174a071b000001a4ca4de65c58406854b457c160bd90303a82d56da476dffd46d99b2d6950c6730f0b3ec677b84f34edeeee77669500639293be5350a660e2895f18c715bf27c5e5ceddd8855303020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040407a96cbc558ed54d5c01237474e6b9c8076e894b9154d120875003207505b0024b5e0d0654db25f561f8c595aaab6dae3fef6219206e144830805493157e8940300404085d1bfc088b2d08b4de26eae23c56aec5e2f482ce4f1a9604d8e7945219df0c758585bdcd70c43d911991b4875a11a687e2cf90ab31acf969cf2ad745bfd4700', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xd8683b539f4a867e0f96c9a8cdcde3968427f9295db34b8a9c39f8976dde2b65', '\x000100050001000320470c6f23e19e530572dca292fc77ce09a16eddcd05c230ba5c843943b6dd7b6a20a3074bbf135bfdac8e1dee7f0d30a098a6658fd9681cd4507722915a2ae7e66d202eb31bd08b51540c56e2630aab7c4909c946dcbfe8d64d54cd761db7f51cac08f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202eb31bd08b51540c56e2630aab7c4909c946dcbfe8d64d54cd761db7f51cac08071b000001a4ca4de65c5840ee5f5ef606ea645203876a23d4fd5a16e8edebd473beaba8e19659ec964b3a4de4443a5786d9933516e49fe1fbdc99dc6f0bc5bcfd248c651dbcf4f42dd6f80f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040405519e5541f1c6e5ef4c4d1e9490f37b241db533a89601e7c82e6af38ee408b01c038bb7b1b4b6821a61aa878a4892a02468abac0d830e1ac8d021807f2ec3c06004040269dc1339603cb84119108806c69987ac94210d75769b1c31c4f27bb0ae1d6228d6860488372e96fa5e936c5f40cb31b2197e74cd2a42ed253a393c2f1d12005', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xe060ba21dfb058055487f9c723b59e77608ce0c8878b9ad5a271d9d63deb4eaf', '\x000100050001000320c5b6d695154492ced86cceeddf4f57cfa0c18b1b277f33607868efeed6f5966d20310948762f6943e43f6a5771b7741adbf6a6fd5db75379ec2e650253a44f7771205916e2ba1005b512095cb4413932269f68a2b4be5f7fd168efe19bee5004b1a8f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658205916e2ba1005b512095cb4413932269f68a2b4be5f7fd168efe19bee5004b1a8071b000001a4ca4de65c5840618b7b4eb8995adcd66e9be05644d0865e949983f810432cbd0126ac49167e89648a657e4e5b59fd3b2ca2a72582c22d4cb4b67802ec70132dc8766506f31a01020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040406bc924a3aba3d1f36bfabe296fb2bb3e4b51bab9067751dee9b171e27177b7ccd55dfd2dca6e79885569ed9c689fd82397cadbc537258e514cd38b1fef3ab903004040c30fe390e3bfda16260d8ba55bb9873361dd86b66ffc3ebb461ea5e4a303dacefc49d3a11c7041763a39080d20009778d30a6cb791aa6bd44ed2b055999bad06', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xeb4334718496564d7ec18dbf50d94d5f441240ef8d4139d6305fceb7dd36b4b8', '\x000100050001000320a7718f1222afba49498550a96b935a02fde56484f330ccc96b6c26be7b4e903d20e93a883f5ce1bc0f34517675fb1312e5177034a194dc85d11177665349d71b2520d367e6c4422b47b345d76e413ddc08bec75b3a463ead6281b5f6500990e00a5df0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820d367e6c4422b47b345d76e413ddc08bec75b3a463ead6281b5f6500990e00a5d071b000001a4ca4de65c584023ebe4298acef80751aa6431dc71bd9410246604a532521dc48ddbf20df8150ff8b353879fa4dabbbacc553451b176030366be1fcad38a94302cc335041dd501020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040402fd6990f1cde9b2f160dcf47c7b97a5577e88452d10deeb3a744441bc1970c4b1721cf0d884608891c91f6153bb6a565186405608f94912846b50b16be402e04004040782932d75fb256e4547dae858bc6740a1549f8055215975663b1b3d4fabd173234f2239d0cedbf68d8677ab5b9ae62d324af9bb75310c567dcb91daafbb34b09', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xebeb7a8e9e6cc71309ddf51e8329151777dec74957c865a2e6c6aa7ed0dee8f9', '\x0001000500010003208fb2c05e0e680da6c6c7238c856f9df1a755054f08ca09ba0832ef5c6d0e5133200455f325bdf06e4185605dbaf1dba6035fe388e06237d2484ea390c1700d8c0d2010ac033af0d68695b08dfb46dfc5a76c5685971999df1ea51ed7b425b811b388f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582010ac033af0d68695b08dfb46dfc5a76c5685971999df1ea51ed7b425b811b388071b000001a4ca4de65c584022e490573a0115a340eb8aab0003c5a3a6ed15d95baefa6b9082175d9480d115ffb8789673cf4583fba8436f2912618c62415e2f9cf040660fe85afa84172d00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040402ce03f2a2d76dd27e2920d11286f3a852071e6bc2e254d72e3b0a9337cf14a28783dc0aadf02b598833736b5e70f751b1918500691124c5a4363b5d79e23a30e004040e63a78d4873eb60c98f9ce6eaa3c61cc6b8d7b12cf6872148ecf8be9f18956e9dda0820d1fe823e0a56884f856eac699b15e473a2a2bd680b2caa07d86e53402', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xf2e47c931af26d015179cd172e657d9b0cab6144d5baf8f3b71c32d61538d3de', '\x0001000500010003200ddd20a1742808b7d39ecf5a2d801281c365aa30975981bf3bfc6efc2c0298132043e0d34d62a09f3832371f38a6a94ab29eece12cae27741db173680a763e846420666162cdc77c51f0565f3d573c686f201411a3b092d9a35cab6cc55be82fd133f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820666162cdc77c51f0565f3d573c686f201411a3b092d9a35cab6cc55be82fd133071b000001a4ca4de65c5840e2da049230cadcea7bcca13ebc296597e158f1c15cf04440e42b52327d6838769aa8faab5f924be6025f97684613f5f9745833dedebeec6ef86371ef5c65ab09020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404057b8dbb211415407b08fd162704f0a15532bed099db413e43c3cacb7ccf4b96778326712f54b4a3966cc3de23e1c656fb4fe6f2884ff51560b689d4a2ce1640800404065eddc2433f2bf0896af444f303db1a76ed2337ee219048263bb5fb67082d67df3c00fb2f5a3c61a52d6fc67543fcb4e75539788095cb425172198297c32c501', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 0, '\xffae72abf447f28eaf1f6b49d67af9bb4ec94b83c1cf2d1e1c65baf51aecc9f8', '\x0001000500010003202a6235c9763f72eff8afc5f1f3be1ead753063f73da390eb988c801dc047c948202d0ea3d5edebc9be605989960c0dc9f4b22427a1af9af3d803f35db8e8b3e95e20010f352abe81f2d883a6338946896fafc2b57d07e18b08468958397aeb3c32eff0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820010f352abe81f2d883a6338946896fafc2b57d07e18b08468958397aeb3c32ef071b000001a4ca4de65c5840fcd42844e063b43935b40c063b04c1bfa0a5ce026d4e25706b22c8b037bd9a9430da911226ef833da0ce0c5acd9aed3243c34667c01ec756795b07d24344b002020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040050b23f463163f72d9b929464fa13e6acca579007cae87820534fa944e6d0f515fb16329000b84c6eb039cad2b75495dd6e28077fd8bbbcd05c7ecfe3700330500404021de1ea015b1b3757d220a0bb8eed5caf3eb856bb666584a71597c111636df57019bd2a5f447801fe3d66375640bb45fd464e48d46dac712ab7566d9b44d6702', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 3, 1, '\x63b69b43f72570861e3c01a294cef2dc77b734a24eaa649c9b9dc7a5d9264ca4', '\x0001000500010003206576074816324aaf67215efbce7c69e9795d4e9586456078ba08245d9260c3032070074c02917c068d67f2f70c562a18b4682ccf96c568dd56dfb7a0f25c2f027820a7f228dab389f19b499ae15dc8ee86f2093ffc3bd44da2a1d8e48e214bc73352f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a7f228dab389f19b499ae15dc8ee86f2093ffc3bd44da2a1d8e48e214bc73352071b000001a4ca4de65c58407ddc983534f7e6a82d5e948c821471cddf76812fc2c2d479ebd4b12674814b918dc5be5e0e5d32608e82b6258f1cb0b44c5fd7360e2ab410feb41af060195000020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040da361dc78a787dc06110870918d179cb2c033b9c6738b060652d7d3855fdfdd4e07c372a1a3b83a4c71f1e87d646d75748614846adc0fc587e8fae09ef7f3d0a03000a00404071569f53bac9edad1e665c99742f9202c06e6fa138af447c7831f8301aad34204dbfbea79744c772b9a230b98da4988a00fd2c0f5eb029d97dfe2177352ffb06', 1807280367196);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x1417580b54edc179ca9a98dd3c23fb5e14102b569669537df30692c086e8ba99', '\x000100050001004e44c02ab8c69ad9819611cc557950b307581363a5c8a0c7b315c656d77dc98858d93a9380336c560bb68a94c6933c2412336f22f36f2bd3ca92d2358b09346d7a8462310134abbfd9da2f8f7b899de9a7c6641818f86295136083c6927ce9a0b18164b334a03623c004c814fe3a351e835159146fd3c99dd9bb8696214016947b66576c53658cff8c780a2959a94a31ff00376424633c5c2213d4b4ca628bc9703448cb40c1b84029461ed868958e766c565c49a3921bee4823c3c2b9a0a55417d054ca7442ad7a0546fb2537388c5677b44d511a3a1b6d81c9cbdeb4be8c5b76c4f918d9babb35907bec054db6518f77287d07b665902ca083452d1e80048f90c7aab27f8560a16bfac4258313dce443e481438cb7381d6877ff849db8d38287a155012542a034cfb904ca0d715f56a17b84f4b30f2c53b2f2cfee1a330ac051381650f412b0bfc28fb61796f9b0ca5f751b9c230d0b672fbcc96e34ca1759ca8d6cb169fa0424a14a54ecd2b76db9792eb24992fc05db70b004a4ad228948ca4cbb353215775c628f5409c5828b719ab3bcc78eb88a3a1dd15a66816f839b587f802404b98859884e27bb535f61460f16b89a000bb1718181938498f64ceffccf3b72b4b5b91c7fd7b50f38449490310f2986bcd05078eb94a97a7a24c94badc8a42d8cbefe0a6a962a83a800cc1d89909180264ab57cddb616e030437a4c9469728fa96487f50064d36697b0fbadde20b326e010369479ceca371fa05c720818872c47c2b306c60123c4c543b6f3c0d7c05400e1a9ca77bf51613879d96ec8287befd182c4706c1d4a56fb6b72cdb57cfd9cae040414606522a8400f8475231f59753ef9be6b9220e71c17dddb6d9e472f0c9aa98610c4de9cb1e8716f61586ae7f50518349c888c0075d32316ba7737951baa774a55f5600e6510a2717f26479285a8165b842531928d67e30325e70da53c56d13ccbe081b9cb13a51a7b363377b68614895f628fd5d5bca0c958349867f0f93d0bf1ccf7f1bace2b123ca2cbf7c29bb20816f94a72cc951cfddb6b61d73eb73b675d0b80ed9bb3f6bc1777212cd3c8af9b8a30926c8e5c77c050c6505918a5a96a5de30181cbb6b95fb43823dca7342009e4c0a262c0c766628aa5a1b7eb42c6d4049bb6e681ae675738623aebdc6c40b4a551105a4b8999f9e122d717887da67f92104b7c40c44751a8f6001ad8e858f2d50eafa5a0811473bc532a8de7111f1c609756b33d46b31e422c575b00c06660fbc740639727f74c1f9e9971be964ba8b44b80fccce3ec6c430baf0dc4835120733eb185c3e0b0729383b5e72ae41096c21c9f02452565507157e067975494ad234a802c31652b410ca6c8afb1b3c939bdc4636e4826286d2b2c0bd9c728461127587d7de4037f758ca915a297895664294b57c368f0a1038685482bd2997f1c914a42287e6969fd1775fb21675ecc61bfc6616a66745da896119c4774a2a7a51cacbe13aba6bc8cd7c7cc78ccc25c2a7095c0b673ea55e00782a016a9fcb7544429b12faa9cb59b9ffd111c32cc5446ba168d9123ccb5a51cf44c6e6950214085f4762cc4dc7ac8644143f5bd5699757a18a466f394bd02c604323c1fe11f5d2b75463fd858f49b2d5197af5f813aa9d0c685e7f20b7c8255923fcb13f709047235b149c3a5f1fef5e6529c1ceec69d2733eb22cf2d9d9f70b2ea5f44c0d199cabec823a0505754d30911d3b45533264c1584381c562a328172c477c784371b79305f7bca95a5cb5581963788489322159d0106c90094f443a9a5c22ec2f264e5fc409c0cb522eb4e942abe26165ceb434278a634c7cb2fac9782d9f759251c54acfa5c8143aa58ba43b1816c4dec1341e336cb66cf515b56cff2b6d29564777200ba9ca068411ee102b0f29a2234c55af92ca39e02c7ba2c178fd81f95b45382f38d1e71c3cc16240a40ae57938fc3f330db37cb5daa3c33400312597c5741387a692e01c4616d4a0fb7349994b90a938b8e51595a5fd42cd7869365666d5a6835a3ec81260c61a67abf90cb273ee33ec36aa3829c8ed46059e1c780eb823b61b8047fe7b9b3948bb593b96447424b5301579597f1896e93daa388461651b762f57a6fd30143b5a4c11e8a4e3bc1444f1316a8744ab05877ba20b8a5f1b2f0495853d9655fb003d713096bac6fe2b0a867d89758cca3b0852d56d8bd08649ba25a7822e46dacc7a642286c214635d0fab7079808c4eb974f00b03b1ca694fc59c2f492a2683269ba1c41155d04aa28beda2ef7655b42bc5e93b0667518b18845462ca3410226aa417c676567aa26044adba990da32c2a91482c3b1034f4c3355a49f6f7a3920917b7383a3d0e545977b32d6eb2e84731d287859106c36d2a25c14c94a8a664218d91afa0512f5c7437168c0f1e785bf38497c848592e24e9c92a30f905867cc98a899aff25a8ddf4b04aba442700274fe858f1b55108c8b60d20c54f6ec6ce490b45994bbaed13cf7766615d19234b208ac923b0d504a3146203f523fb4d7217080b49f0b06d5eb58506168815328e7a48359128c06fa095933862a8abc77c778a2e848bb76bcda5a1321eb54a07b0984f940ae25c0722138ba4b7b85b243a5c93e8ac3aecdf05e0b06afdf9637e978af92516fe82a1c91924bfcb327c5388ddc0ab6a8b55326c6cfab6a909e0328bfe6b803b2ccd8a096b9c606275b1d3ad1bf7701ca0b568a3046587b5b09eafaa0b4399d1686374064cf73c29b8d595551353965897b0f80c839728cd7236d4be4846c0aa2fb66375039cc5cc23581650f5cc72208b90d9f8921532770c44353c642aceba8a41c306b5d71a68adb68bda35f3bfb1af158c54a96bdc09743d6a5c8e3b42d20674834323ec02945da95877137a9336c8ea6e18870a9c8316731d3295cea921760b5b83441cf9adc0565ea7b9770a9b1b0b04412853faa85d7b3cd7f90cc298471280849a6252e1690622fbb87ffa04fd09996e52418a40443cb3caafc52cb13b304080b18579cae5348ce3d54c22ed642c4351597ba044842bbc8962ef23a99ff046a19db3386fcaf1cbc40a4e448aabb7c8c32815f3851438502c04747b4940991226d1bf2c8f311c5e204702f3a56bd6c3bf0b3798d741f977c2cb8485c53a0c1a48519857a5ebc56870cca86ff3a1bfadc05891c78d5725d97a88a48956311aa46ca380d3a476de2b5a74328bb744a00ec0c34f6e40aad32383bf325138c696416c217c680e217a5becb05efea66f7d826baf72255ab61d56b8b823787a0f83a3e29050e6680d151cc756c83a2a778796867fb492d8fea8c5afa6f5f4bbeb595c9e5b249a452f1eec8d2439702441fe4c878c9e9569504050f3ea1aaeb1e5ded085e21ffcb0b570e60cfbad210b4fdf9df47ed6065f5da116dfd4d324e9c27f4742096a700c00d2890d599d2e41204b978e1f0461ccd6f96cfbe59717fc9740ddb45f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582096a700c00d2890d599d2e41204b978e1f0461ccd6f96cfbe59717fc9740ddb45071b000001a4ca4de60f58403e4061a9c0318d17572c15bb10383ba46e1f7148ffd01280982491b54ffce4939bb83ce9e23aca1a9a0a9c01120495bf5450f95190fcc791b7ae8071e0a81202020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040407712bfb93ce1e855d4e063b13181fa4f83fa31cca15bdf59b0882ce0f3bbcd4a6e0c17d3dde4ac8f39aa62eb910dbe2e2383c445725ae853aecc4774c7f2c1080040401184bdf32d35d383915969d2da2b7428f20b6729b708ef356f1b2f8f66cebdd5967cb3e9b7b9eb9824cd3f9d58410353616228d0d09d2275c68c7b7fa768310c', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x1612ccdea7421fdd5909b3fb8d0e5c976fe6cf6535440252a1cb4575a25ce447', '\x000100050001004e44c08c25644901375ca1bb5112072933ce4fb459028172c3727b57359184357aea5967499747dd6b9992d3aec8048e16b25b90092d59cbbffd7b2b60974e0d036aa8ea1b96e67a66d436679911edb6c9eb98856e7c2ac2709b7f4b6548099014920cd257afcaf5c03653a7dbd7947e5a8e47c75dc79b745f3762f8400bdd0539113c48fef16e795468ade23bc2368bb7ab80bfdb8c121210cad8645bf1a91428b156f94c9dc42fa15ca51a8741d817970ecb2a21b59c3b6a69ad7a6dcbdb73700444b61124c8e3913aea5b9e3c915d98755c6852270bc7bad26abe8296500bb0f06b5f896274a67522d3490a5a92bcad09a2cac53927cc3a11e917da0a52497979e156346f69121ee8be09928e9a112a1d3b2cd8725832a67aa0d994f7087cf6e992901c1db6e560c03bbdda526378556797726e1493c22f50040ae2ab22263bf0127a0d34a622649335471c6bbc00bf86a6fb9ba146b68789b59576fac67e6c027bc6a4a2378cae41103d01a6bc342c6a184477834217c23e6459962391b261c5b31c63c85d0a9d97025db9ec7427fb2720ca080899218940534d4a9ae892a71d7a6b40911a2a850048381b1da8522dd9a608cc44dae575b8aa471186838847b6b2739bfd3895abcc90288351c05c02c25709a6d09d46c54bea013b8c02741eb4444f8814a3670be5f5a886f96a52997c1461700be29a51fc0320cb563f66a1421a87f1371b9be98e35d717d7e93bc05b0887e5328bab8531ea66fa509ce8d6442ce926df886d1ac6c7e992975573bfa6a4710f42a8f4a528a35922f8a68449a0ab0f1bbde63a334320aaddfb3ee930372440b368c45bbbc89c59503a40431e9779c323f44f94a4705ad648cf62408af7ab05b1692caa3feba19a8183a70ad469e166b057a7a9ae0a9cff757a196b08e47b6087612ae8e66e0c5084309acb224c6991eb44017084e337ca273079d06b25a8f00bf6516489443500e0a995a285a94992f7f44c57058ea22228c4b0569db3a904243dfa595586301b1265bcda7618556a55c27a0a21897893d8561b766dc3383305216432e25f650b7ab480ccf60339457a31f4d219e57755364c4aec3c85dce5a7a861cc0f48c180cc6e347165fd71630e15cf1963a426789ee633373636c55ee892670758d082c037d6834a3c4d73f90b0fa5cd621a476abc078fe1ce06403923d8a02f2850bf754cf9b05da36119db4902cc6660b954714870a06e7cce6bda2a77d195516915a69b2796e825db8864901c3a443a9260894d6f9b2eb2401625c46a1b76735e0418fb470ee6d33c70f9990545a650c03150b81dda17438a95aa0666699148a6d3a25486668574e5454f800995cb84f1136a917745abd527cd5042aae147fc7b7a6906158752cafe797442fb8a1964b489c04b68d46d85ba4ea5c4272d695953f389f1c5aaecc0c6b3c2065b32359c9a6e82695664a90bb7aa3f97e731caea63d7dc9433348ecc4c7fa6d10be4d4b2f66b085dc98b43d4980101ad86c36d4daba05fdc67c3a5224bb78199411ad9f53edf8279f49c83732bbaae62579d06bd6f6877d8700e71a431dab7b28a94cf111c40bf564b1ef2b673ebcdfb09c9d7c3244d6a35e085cbf242740f3d098f37a1a47434869c006e3f1cd4976c793e155e250d19bfe2d7b611de8b2eb868e7f7514c9fa228b62850c5b57deaea7f541608094ad7860473b3877e1444c0b630c53e7694b3052d54ccc1d0c802cbcc0259f339af00341acc005223c0d9c46301c18a8c43248df943245b4ba9a17c25089214b65c9a57800f568e04a1721b1367df3037622731fdfc6f0d881d1c89a7e1762feee06fa357c1156830e6434bcbd16618146ea393254ed1a533e1ae50905016b4a76eccaf8c5b56d92b1aee798cd5200a999cc9ab8ccb771a28c41a771cb8b8a26369eac5722729501371033052140b8413ff746259b2cffeea7d658062025a0e92d45f1f01680b8bc00e784596335423256158b7bac913a4f7c49d522ba59ad8c36da9ac83fa60e025142653a00dac6d8b0378f63cb089633ff32109f1c741e71b97f6e93d7a0061481bb9d4aac59a7b4a80fb4f54bc4c01b74432055fba427251864e57f48e096126fb9b8881b244981c778a0042a81336264cb32249b66208926ba19bfbe1505058cd5af941a65a6a2fb5ce7f91a8b2eac10a2a3db95ccca68078218c4928389fc2f82bbf6140821b94e16cb0b6130840d91b3496525755c65198b156239eec4440e4d293cd5b1b5adb1366265120d54a97da93e73262964c0bb3e43a362a4948a945870cc149d1ad262ab4d9869e1d9a7280e65d25b01905103087415551c42bf4942da4cbc9ce10b040c9b6939484b404578e0149ca349f4fe4aa265b7f3ac5cd38b7150d63924274377c603a612a8c68100df3959ae2eb90f1341b9182b5af6cc4f2dac799e2b5e23b3b30c1a7b2ea3358f67f6e465f57c0be22aabae9535ee166b97c0570ec5691e44110202465b08892e537b0c64992fe4a1fbdf9b00d8254420bb5e16954a1c5b5374560cdc6561e961d013c557268a69f8aa15b442f55e8a35359270ad99bf9889d6cda48c4f3a5744209e35b4f0031be5bb4221f201d86c3a7fc9266594a8f9e34156092cbf5312fe00a2c8e722aa32003bd1800d7414cc7e8016264b82a1458b8851ef8616b7749bf06c023ea2b1f8ba3c962e711b61c014a7519d3a6282655888f564b06cb14bea693c3793977c3387ea8153a599b0e64b8159b08f4944fcb7b3810151f1527a6351624c662b29bb9260d8c3e428399fe0a38f9e474153722bd4b53fdf95b1f30cab0b19d4087260e5308494331376c6affd77a73b706886044c33643e3d28955254498812cbca33aae97347d27aafa7b3d33126c5aa80efa4b0cbae09eab886b88e77099c8acee6b56b1e09c5b785e4c0231131bb813e1841f02141e444e96d85d51b84269c84325c13ab7a58dbe54a1da976947b64a7be202e63836f7a68744c62583b1c269875bb1b28ccef62969398aac808f8122c9a7b477b7a5c0fda20a9349566d785ca43167e64163f1d49b78678be6f25e75b925c9d80969c0b419058aee015835f38075e0c25e7b6ebe393841b65d7244ad7815c6e3450bc57c31fb7658f9349fb3da0d18c5c1c18c02d768b521c14b2c447b09fc9d3c8bce229953b7c57c09ca5bc008050677cd1444737cccc70b59c57e7ba89e46309cf8bd6b8cadf8a4331d9c7affea0572c969355b762949417eac55aaf4234aa51ab852a212e0b6466306c3a17eec1694bfaaa40c247a7b49974485b7b446cc37274541308c84e0b4aa0a3b3b0428ed2c9835e666df56740cca8b3dceb2cf19bafcdad5ce4f0ed5254b9833ce14714ee235d6c1123106dd8bdf5e3e2c9dd5fa2ae8fd2adc31d10f3bc5c95824d8bedb4650ed9e8263a60a202f664c8b44537c020ed8a6d7e23a75e430fa75fc346d71316b56f3b4a56e4328f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658202f664c8b44537c020ed8a6d7e23a75e430fa75fc346d71316b56f3b4a56e4328071b000001a4ca4de60f5840e6a0b594171e8fba3d9027971db40935adfe46e257e36175c43250514128e56e971749335971901d9e4012d738cfd2404d1e7caf08c56cff7777dc2cd47cf20d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040a4673eeecf2b51f040ac6e27cbd6a0c5c4aa8998bc6cb7f1fc361607ca3bd8e12cb824b44f4822ce153e6bd6d43abe730b10be90bb20fc800a79efcf91ad3b06004040e6ab78fef9ab4867f6002640293d264e775954c25ff9272750fbb1542625db6bf2ee1dc96391d74937b91cb0b08d6f931d867872fd5a67194b4546ac60fe980c', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x2153aabff10c05312a7d06597a33c4cf6bc91dd506ed99e506ba9833928e5b8a', '\x000100050001004e44c09bcb24764a4dbabcbf709a7e6884971d6b3e8633b7c67b0719a74906f737a372b9f5d30f2f2c1b7c381cc936024d95226c975d79cb1664b0a719890528b9514c77a33f5437797106550a3b2a076f25b44783197334bc0fdd0126a36c047513532be086f25659d0c5966ff6a8a92b0cb3cbac3f75bc904688f12bb0a3dacf4dd907fa36329070ca9ed47cb0b948b1867f382611c941b280a01dd00362fbf7aa41d3209ccc90965412b483b0aec0819d09b924738dcf443dba9067050a59453471e0cc1b71a51d73b3ace8686e70bbc600011108521fd82612ebe826d3a0a085c23c6ee8281b94ae2f1c5d4eea240485150a4a4690d26a0fc8318f9a2f63476e5cb19f58c52e89672efef13d285935bee9123f9a5a045aa7e64b46f1491d005a9a718979b6d185bb4828e7da93f99683a93a7779f4bac1725d762b1707d9bc25fa20781924b070113e51612cc94f7a4826f9b63f5b3b4873442d245575bb2bbb0c9084c37b46d492ce7775b277cb00592a54a519799cc18ca3c76ee6259dd8a289432a01003c14ab629d627098f04763ebf734db026f714051ee049590fca4e1e2cebccb4b8d608c51b2014fac9eb3242a25d80847fc6d126825c8d6ad5a6871d197867f146ff06b870fe8c84b911624531aa34800cbc145d945ab0621387d29834aec669e790d6ffb56738246cf0275cac1995d8457c36464c6facf2a62c5c59241c753853d596b4d0a30026c2d6fd9532f59203eb47798f7bc12d63c3527842c0a40eb699dec111779b2263f110e85a0832273351b8c60e7f76cd692b4a7496db4061f5522acfa7a3c93640970522893cb69f9925ef3d0b501abcedbfa85b8fac2ba165e7ef3192a0a9df3b244f37c39869707d53331cc5b6445d842e0d63cbce2a9d8314b74b5768f790d725cb511c1cd1f052e1f207c43d65495f334ece2552c62697945ce95c479693a21b8e1755c678cdebabe9e7050e8a4804a030101150b278969096321a59b78e38950406a87b07683c961af1e778bfc9506cbb20066e1c206fa3ee2898173fa9d00127d4f3059759341058793e246b32206c58a9417fd9b5a4f798be5ab6ef5bc86a161b8e0c58313606a794ac06b85612c808868fb97e49672bb5971bf959f3e369bffb07d04b253184531aea7369f18aa596793422a7358d6ab85614fdbe9245a1b579ffc0a382b295a04ae03708095867c27004fe6408001323c70887122e6c98229b48631b9b5f25866e8450b350edb97806870297bcc41c3da97d2764a5ed6b83ee534dbb9c63690783f2cab3c88b6fd505efb42b3e7a719996123a74845fd938a65735197bbc99aacb58bb6cc07b531b3d617f5b5b8e55371140ba7ba0b77f6b89ff65c3cef244c9a1c23a0260f922597f81787ba64636a15b9f93487c842bd25d8ab455a6db7272f6acc254df83eba5649be4b84c2531cff5845fb723f9ad47c9f1747ab63b8c0f23e34fbbd7d166363c4428c059605c66896e5551c157597c16250178bfd9057be5acc1af8b9ef8471a6f762c98b64d5b08f44d180174ac44a66b312fc76bb189ce79949af53b12ae66ee71b5b007ba392d09b77a72e54ac8e7d20cbb6e824cf5a53ea11127175ae3b09ce274cbb19b9e9a821d3b625a59d64c579829a0d6e24a8ff03ac7c4c6feb4971676c8e9b6ccbc1c787a38d3936af652db2f3cf153b929d1853dae2f37fece6ae7644c084fbcee70cc8eb694ed1d02876383bcaea3f18922481107d3f0707dd6a096c947511b604a4a900823564dba386acc273e378317563b0032801f8c0c3ec18751c1981e25436ad969025f66cf2a6871f259d51e26520d5270ebc13490431a92b54b884b64f145d4b3617c69c714ffb1a3e580a560178caa818a6758b22e49016505a37294d4c6608ecba6264fa9c922bc45b6762e26943058553e61391fe439bb22056e3561c8463841bf49a47e9c59eab6fa8db6f54fa30f34194f72985913cb9e842a494b90b4ee1b674d20faab21e5d791ea44c0face4b75a818c9ae71d70a7cc448049162811d54b5ecb309e93240a67a239fcc1503f232f69fa61ba1a5cc23368660180c5cb1f9c516038ea0e0c4b5aaf254ea1f934629a4a9a3bc5bcbac3d2890db2152519c14a6b35b33a7073e73ab14914aa9653c30c821e33203f1b3179486b449fc94c82d6185d357050fac2a95645bd89a118606bbe717ff59a03ffdaa61318271ad26a2f1b1417d77917a209d780ba3e541102b5c3aa3b51ddf954834809a541b0af16c1330a7dc0c60c3306bb14f5bac4c4ce91520d1becaa4a26acb7e14da952a623d186e89955328949e0b61bfccc47d1606e887a3a468ab33af83b6d96bc6dd9785c496007578e6d098ceba5b3e65195a2cbb25001a9fba6a51d6783d46275d3c8ccfaf39450213cbabc5e8c193e63268a534c107881a9bc5113f884b40e3181964438ecb4328818747411024b93ce98fb5de4e9ad06f477a7815ed34651fec300bf6a7ec0e00c03da0e8cdb4ee3350836a538edd58ac746cea0334ea5acbff31cb8e6ea05c336c92330a894d432303091977983b9a62437eaa4db165f3c2823794782b0db3beac23f515193879155999538ddb58d49601e87746582506d6af508541b49d187a7b252216ee38e04f2aacad06e0f82305144261d8a1dfb15b0d0d301a5c76549bab4629b642c148f5f9c9519ec03bf545b034753c669692437438ad000d9a6ada9aa1327795c45aa8300eca2c6b616057280d5fb69a68bc371d742910621ea69230581c66597bae07158772794804c0fedaa9c28e2a347b163adc266bee20fd64c83a8d626fd172455480476441c79b86b6b3500de6c8bd5f31c69988ec0bb3f72292ac1f158d6fcc7f398a8501523e387b3fcb32a3926cd39e76e46191d2e777809f785ae36392a5472caf81b1c1678abaa65941a86cad952bf509a50557bcf4264655c98c5dbaa962775066b296efb3ccc1c6a6e9b6504c2a20f799f0cd26262a944fb0a8341429936a345d681a8b5d2628f8b92a6ea4ac951a2720632e7d857c083175cf34087c8ad56e366b595410a686018b40b24d637150c664265c202e12649653b16c060f76a40e463479083183951c89a3c18511772b7f1b9b8a89a05b534e321854ae99f8163883522557ec025c899423f56c31159b682352d4eeabf93fc2337a2648b6397c7f6416712cc7bb77b3622a474a74c6d14099a9a54abf81fd770c35d868bb1b2b7fd882b35f46c66b45a7b528a3aa22fc81b455628af572a6ac6178d4a89a670ea076da25c4a7865e921bb44983a8f9279ba5c51146b1aa1d7960bb2ce783712048446a192a4f691296da1df5bcc68769489fab20820005c9ab66306f917c0faa118352f8b65cf997e9aad50dc77a0aaf87d9689cf6bbdd06bfb89555e87b02e5c434088d12bde630e20a2b25d4cbfd6277a56149351002c82f96693a8fedea16caf8305ecfd23e7fcfbf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a2b25d4cbfd6277a56149351002c82f96693a8fedea16caf8305ecfd23e7fcfb071b000001a4ca4de60f584012d9fb87afda4b7af30d19bef139b357c59235c00dd522b9ca409e063ca95f6f0f9b2fbaee263e38fa97b14021c3ca23c1c1e23dc22cdcf2e2673bc9c457430f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040529fea7debf876a643b2ebc1c318f2a2855fc5e25e26f08927fd609df335d28c28b21fe08fc0f7fbd8693597f1a8110d6998087ea1c25108acf7ff47bff21f05004040b3d5177b69f80dc5d1f3230383dade035c4953e5514a69b9baf84c820e09a99301ccc3dc7bced932ebcd661f68a7f7f88b395c5553508cd3c6e601222831f708', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x2da11ed6163f59e3f750fa34a399006935754cd100f2e108385722d6a10e076c', '\x000100050001004e44c036cc3d95564d2563cbcf1c092734aecaac27ffc789080aa0dad4ade4318344a6a30db44e9cf793cc045c7437b768d2268f2131d177c280b3222dfb6d0226b575980a036a4d04720df9d387847ba71239cb43daa3ebb42bf76422ffc661e241b3d7b80c20010a929c01e266abdd7335ac7abfe71c6ae962cc1932110078c8147c2173a4930f45979284a853b178f7410ac0c13934da77fedc96813877b5ea5f34a1b6f51aa24e7782b7b13a86e2674ef61026e17b876387acd48b9f9406ad2b072c272d342879e89744064875f344afafab71bf54b976d325b23ac08e30855f786f86412c9cd41976dab9a3341a36103462608704621c5346b2f75b6988cb5f24ac6da559760b31822246831fd515a27ca33c35a4b094a7d4713e5b90a16a4116e1398cca365d48bc2668126f2fb3a7d1b921bd37901de318abe23bd82a8f4af17670613cd0a8cbe2659c754999325ab5fdbc8adc800756170dfe15005ffa92c107d0b1c5489ed17087bc3283b6cf772987c8d4847a18902913a756604b8fe9c500849a605a1b7ed25a204289e127aa86b03be4c10235261bd1c69b211440c4b79ac1d79db9a382657aa835a73dbca77100e079c3fc2e04b5a1e79550d208ab71d488b83a5957e9bddda0cb46b584c1973012eccee8d41f6a709316b232f831a57af6045994671f12ae05db45481c52dea51a6a0a98a94184a9e42625c62bd44aa565d76f3391c1a6741471626b2ca5a5c8a43026274ccd404f01814a8df13cb27c9d4610968924453843c7961aca5631cfc2269c8b616fbc3b8b628284f53879c8e95400ad90e7eb1dbb8c7001237b5b683c3045c32b07690c3babc3f67136823956e31680a8c68d67b5d0e59b48513ef78868b57460fd2b9d04341d8244302967ca7a296af5ba8339daa6fca89092f73a8758497ee3a2558ba369b51003625ab52b0d05166b03737e9ba29e680bc1ef6068edd66d498b4aa07466e8944a928826393c5ffacc2c0cf3845c3cb7d18c821435c40fa535943cbf7708be52f2c6fe47cb381c06c78807b4ab012c231f3c0b8a85a99e527733511a031f405fb179094d74caf28b48ee85052dc41749d6022943bdd0bc3717690929a25018a4c9771711b069a4cd0c8d1688079b36c86975918bd8c5bdd26d56f469dca26ae5133760a06aed87ab2252a1db0c8068097d411a5d6f2a1049a302461c0525710fc7b95915db1c1b4439b153a91b84281695157a224d8809a5973399f284715e147733709f825bb231c4ae5394acd7404aa17072cccccefad34ef6f109d8b16ebe88334a71975fa993891a0ed9135a48d7ab3bb4ac4c808963f8541dd0225b8c089c6c0e20295c98f46faff13b3754c6e3455bb1a9305ae0b3f9a23aa3144bd0f17a4b221189876da096a3d784b5d0cc8d89dab5cbf64d9d8c0961cc73331b0eec13b75c88683b78129ae5673d4185676b4f407c2cafe494677231a57906e081627fab7d15eb4d546c2119d23062906efce14bfb4ba9fcdc79212ab3c27669a6e34a37787f68f25b80e26212720ee6c321ccc2c0dd699ea64546ae53c30f723236cc2440ba05970228e9e5c83e720679658d7c7608bed1a68da02487999a2991c18ab460abcf5be7f64f23d0ac95643d03a51c7954a2fe2bb8fa04d512a199575f02d91edee583f6d900144214ae5da6d5d14a5e9341df9c29f9f28fa339982bac7f5e7244c08b0c92a4ab73e2366fccb6bd49302357e48dfd3007e2593dfe8cc4c8ea9813530d5a6b673a96125a3acc50a49e18d47eff9976ae3c299bbb893b8726cea55a94621ef3d39e07197b9007a140715d3bc5624bd371238246dd5342f839a26f8231aa9a24104a7c43564831266195e83c9e3671e729c2951171d0d329ba36ac018112d9832da06393406c2c4f4c63f183c4a8d2c37b5a93b715847fa9882aa15a9367424aab1113b1429e9594fa31207130179091b2a2d1163412c66d1663ae0509cfb82106b2575a2b1501021e43bc2e90c64e01e8a41e4865306b47255a40cecb2caf3766bf93a40adaa886b34f2a093bb7f1ce75a2ac050bb5072c34c4e4861ab29202d8184cdcc2b4e13985a4994f926e2ca202f6013ada097dfefc4cfb3643917495bfca56d5a85ea95830b13c18d489aa2fab56fe6cb154016e8ed966da515465805d8be07d9915801a097af37a05a6a10577f12f22d3ba1af720c3960167ea61763209a986abb49ca3c9101b25aa639a185b13978778ab7e3001bef338178be27af0c9bfd454c582a611e6a40de4b1a2e81448cd984b748839d7845f680ab2d9096ae3095779d7288cc130dff8651030524bb40c4a0468f41c097192848d1891c22c87b9d227c8c03fc98a03fac10c81fb1675c02927532291aabacd45bf309ba9e7524c9aa206665ac67c0c647ce988927978d8b6261aa2623f85a7e3d2c33a06bedb3392ea83b721303b4b61af1c7a1435241b4b42c289994b154b67e1ab14d0b1a6006196bfe4c7199167641262da6c5bcc4817e86a3218045280708f15ba32f3ab313a5402e3e6194be9a8620272ce656f60ba294f726a19580435959b29b72c969585237925125818e0d49687447c2ae706f270bc293b9bc547131ff47f448a18a3e541d7f29f1fd59725108ed52aa5d0c549808bbb3ec8863a92bae2ac364de930d2e59ca1e367085923c03084c99c04fc491d06aa9e2328cabc45b705951dd821a92bf062dd974464344a39e063e24b426a5b4fbbb93fce56a811fb082f4b7576e30869989c5b844620e93654f5b486720f98d4434a487abdf12a3bd0314c784d1db7141298cef36574014831a86361376c20d57abd478a00bfc149c781c7064aa2e3c3ab7c3a7280794a2c5cc187f4cc6a8461f63b0b5116ce7fab1a522255ce5253018089ccd47a94c66de205aa43326a468a7de4322b404888e7f65ac352a9a955ac8510458f5b33e52b8019d4613fd58677b44a8c4b0822bc63d9c9b760669a9cc3853a29912750692d2652faa32903b2087c2c150328771daa727759a90d01ba8292baf98c2b6753359fb41d5689843f156c188819518a67f0b20d02977a3a6404fc8009e2bca845e5427bb7091bd29c47bbc60e695b25d64972b35350680160d96e1d40727410b64a7c5c8ce1c1a62b1ed2b64eb9c340bc865c6a45aa3a6aa0201893385b04dc6c715dc40f38f31483aa119620b8403625672b79746868f6aa277ec458bb8b8c57e56ea0e32d7cc5098cd5a5bf3cbb37719ef816090eec5fc97747fadcbebcc777285a7dc552bf7b8902f5d5c060e4937c26a0fc23475d50237fcc94dbd6725534c065ab8d3b88803818336e6b4f739b2961a7e8f98589e903d3de43732776eae14632e9ce04d19accbff076b8c0471b23a662ecd2a96e56773b8a117a406a345c0b344f8bb8e4690ac271b0f8b0a3c405201adc2ffd936bf8f6fe3ed8f7099afc7808c8f33619b63e4251eafeb56ee9ec01f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658201adc2ffd936bf8f6fe3ed8f7099afc7808c8f33619b63e4251eafeb56ee9ec01071b000001a4ca4de60f584010ad108ae1a2c4f9980a344f89f0dd56cab5e70ddf2eaf547dcdbe2a509d581bf0243e0bf9d63377e3f5e6a245c1b9930a06913ec2b23a3242e0868911082600020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040404fc26e26fcabb1d684b386a6f646f68be478a88bb309f21ca79522ec23b22857fb97a0f596f9acd06b8c90b42e13fc6e7d0a8e1f4b2c5ca22e64e4ce6c98cb04004040fb887ece365415bcb3bcc3db74197b01fac6011110b0241d57d73d5c687e1ebf17f1c29167a4b7a902afb646d4ed6a8c0bd131f1ce4fcf6a189c8d99f27bbf06', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x326290b74c040e60b9dc668d8d2dca3748153a77ee071a7721a82a1d8dd9cd08', '\x000100050001004e44c07b5735b068aa84bc1b73fb3f20878265125276409f8d851574c388a28869f44a18e73c9ed0246ac15b23118b3fb3f275e52a7491155a98fc414573addebbc8f99ca8bfa413dd888d2e604e18979043c5cd11120e71667bf7144dbe9471539c000f02048a4b13deaa4138a03abe0c475f324bf9f3226dfba57f16aae2db58c910c0342a4eb1524e8cc05f99c217a72a23aebb1257f064b3b0cda8976886db7538f910e8f016580a51720b03021c4c3bb2a519dc612166c595b4bd924b662cec65abb9947fdcb5cda81439e0221ff761c6e49d02a5a42e19579b70911a9806f249a51783397bbb4cf221c03f02174a3c8503215955a024f39b13d6bbb0b5e16df3c8419a87650c162c7545ae6f5407d106790d925bb86a9efa553dc610686045c0240597cfea504616b0bb8480f9d74491c3b3d55476c519cb702a5a91db27f506a94aa02a7c1807cb7a0dff834d361421ec98ba2b3b3aaa06599ff69fddb7449e464f989ca4c4d727c57308fe671d44742ce1c7ad56887234737f259964ac19716bfac5e1396dc4c77bae5b1bd66a63a93c72260a2040194fc8b5cdf9f15a83242ca1d21debb17f37f526d4f0c451c75ed3ec44b2e42c89a2a4215557662825a7ab6110b8809b248ded3035f06101fcac4975f49a9e5867709283b5bc2bf760b33048c4feb7aaada2416293a59370c029f4686c0b80de20b74137a91b2539697a9dffa29ac422be53b79b676655303310913788bba60b6a4224c82a73c44451bfa7885d45bceb434fe2bb3ba402bd22386428241dc2359dc104889b90c5b391787fe27cd8f125bcb973e6918e11657010402c3b6173d26574ccd9bdbfeacc99157494e95622a736d23b077b5254294985d6d8bbbad34c39137f6c541481748849e657dbf96023703c1294a146b4bb9dea8949b0a6c140488e69498b5454e9bb5486b0456f022263808170d561c7dc0c89f3cca916c80d45b19530c7484c9028503dcbb71672768aa1d53406a79f8278a945cb4c20c117fcec7b3570c6b363065996307dc38b87d1af3234a8bdc65e92512c84a47b2090a6e3010b39a95aa0853e909c1ac15079d07605d1cc4a179a6f39bb08cb155cb86c896d064eb69694aa41640e906db0a17f527507af70c35de04360705925794364d346b64224de43939fba78cc0932b79256c0d32dfc72b6b5e235754a7b0865648a03c509301621e83c063c9b4853306b017fd7493107287a5adc9db587859b7792af6c1ae4759daa873166d34effb55a3c454e16fbc4a2085d9d2c3299b44c5ef882831b780fbc9141ac4c0dc59572781746a4934c7c4ad7862821a458885c87d765611b3523a3221f2c576a5797c41f59b48cba1f323cc21277896677431b19a4b0619a30f20c516b2e3ca721dc78cfb1f247cf0c48d0b8b08806ce81819ccd280dd1195bd0261e2c90c9a0d47ef9655829b9c02d158a270055b183504f2549e945c9cfa3147a9c9169045e5335375bb2ba3010b43b58227b718631b3bb65b4b6c6a401fa2921ef8971bfbb77ac4ba2ab9b7f9e3a521c69c6e087aab9280a0be850623584edf23a1cac57b06ab486d6a032d651f6e0172445bf71b681b3bcb159cac8f5a492c47a9e1bd9101f7d403c8f51f31f331273a50c812aeb8f558bf6ae35e6a3ccfa9278557b6137890609fdfe98f071a9baaf5102706edc8974e85541c24683977f080f6d44c050942c1378167e0b14e1bb2d9d404a985c8c5f1587483c054563040e6bc14f1132a0f1cf43073a707b880ef148fde6bb9dc8bd69fb4272099ca50c4824302c581baefad250ea79bc6148bd63130f93707a76c01fb98274b4d10678189dd1abb7c36acfd85709e1c36a6bd2bf53827f5e7311ae013a328620a7f0b06bb605a4634742c808ba0a6fcd59c6554cb6863812b145a9c7a22b240c134b37b910218cf3b67ae5d84903f0c44a617a31dc0528092aa588ca33606aac797b2586b4fb4a3a68882785f466427355f1ac34d820043de59e6e54468f645dde88427169a05a706e75e67210249c12b5b73bc9c658440e10ab2cfe634e3ed01e0fc91db1c7198a0a728125997da3a9c4163c8228010b7aaefe651135ba8aab21c5211930c4a06c6f224a48b05ae64935944270009a5f15476cb693236c4100544622468bcbdb114d894b234b9cc4085a2ab14b422ec628b2464c389cc043811a1b320f4b297d3bc4a8ed546aacfc40b8236ff813519d2cc640081270c39774a34b568912029b348133856c244090fb262deb3fb1858d2ec383f2d2cd26d65fe1bc46db420412e8995ea19238c5b60f409c3f62a749ec08b020aec64b85d002b6070872591876610caaf758250f240823797cad06b8e2697fa69c8ea268ccbd6404ae0902b49742c1b4368bec8f48b169850225efe345d5086fe1d69840d85182d5521feb66fc30b3a66a97c4b212b3768ddc3690cfd940ddb29afe90cc5fbc2bf5f081b453acf526255973447516c0231b5925f62056a404baaa9bb8841a3ce79355106e806331a4e159b4374b71054858f9210b17b12dd13c028b8aef47c8c675cb9a8388dfa061e2b579b69c185f26cea4a26f6b682ede90610a4ba26a4ba57ee06bdcb86735ea990266b31359caa3e16c72c636778b4ad2c170a21437a3c7376a3c10e8674061103a1024b7467bc83d71c2b344065835358c04772a55048f655fa26184bb290a9b8c1dc7d372b77b0c46e3782430aa9f401650ac667cca1c090b35160c2fddf54d0de9cb7a16b16d1130c8a3c693b40d2f609a901400f66b84a40303b8f755ee95aa6896bd55cb16d7a33b96ac5157fa666c15c819b194089431b519381901a7f1a425d3d30fe4a6be5e907e0e2230a8ea0ed8c547cfe6abd68c095d0081ef4706217b0925a757869239de974d7e4621a07a3a38c3bd65713d36c5bfd15008ab0b4e35485df267753d6ab97d966943328b43fcaa1b8986778396db7863d7d3bb0893117eb03d573194248a196bac31f7a1a44071672641202e16a5c9cc8424c3429ff270817397a33c35d123128cdc5e3d8b4ba890a95535cc777184c2b584f69311cf5843467113d9138e5d9a3704f3060639602cc39dd619c74640556e53734ed1c90d976f1b7a6ec75a31fc26b1646b5753bc764382bdd374a627d04f0924b707d22a58aa7a7b03969adc52fd773bedd58b12c19739f288c2c76fdc697c764bb2c9a386a2faa5b3161a9e0c6f014b723f196f2cf542df1675c7d3125756171890020e68c51fa813bbaa37b53abab4d3712d70855f29c64fb660a336b84690c10f739ada5660e3928e42f09aa06b9ea7c71b1c1b2cc6008f1282b05fe46d133a23d4f9e06ed7d77164b593345837796810d3156249b57822e0eb2fe9b17992c153dc35b516dc930c32afcc61b1567d2cc4ae688f7fa8d52c36b0be941c4d20082c2929fb40d4430d4a68fc554e95def92aca617afc0d39efaf0af6a8e34cbcf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820082c2929fb40d4430d4a68fc554e95def92aca617afc0d39efaf0af6a8e34cbc071b000001a4ca4de60f5840f601b2d35603f60536ba42a252503519fe6404c25a36172be11feea8c5f8d2009ff13bd48a0a034f28c6e171a8f002829b69b108979e22c660ab9dec6b0c0e00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e9882d65615cceacd2c2f2d6f472c61a2d47c3d6a27dadecaddca9d5bf634646e5a671ee811540af8df4449aaa26dc5da19d99d8dae6115fbffb984b458ad9000040400eba9aecf08ba98d9530dcbdaf99c2881c8ddaa48d5da7a1cdda123876677ff08aea9b778b1cb859990b66cdfc287d24f704562dc6113acfea7c7048e896ac00', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x3c633289a3d6d677862fddf246f578c472fd1fd7906eb183d5cfdb387ba83e79', '\x000100050001004e44c0501903cf6c7f02a60603a0abc44ca694dc352a5674d8c0080d57690f2202d79342a8580e0a1985519493b2cc39f6aa563760264cb5cfec048c3f3c4fe7c28afd772cd2e9c9399c3c7b578534b69c39bc4b9c8c1aa2167e5225cdb88b626c6a5484e89e2b3065ddcc3df9318c6b079d7aeb660a092c8a51bddb347953d526ed6caee2803c6cab1ee8210b40780d47cc870667b4b1a410bc66c36e5a723333337188504f20300e7c9f593c6af1a658fc53b2ad786f25ca17331b3fa6e0671d016d93122b425bbd194924b9663c38f40753c7ac6e4248c64b2f5cbaaaf5e09df2d52abf6364901287750cb09b3b0f0a4b45b6367cc610a96c1993a286655c5bb12fd98b9d90955f88617fe8bc0993cefdb9b8e3c6945cdb82fcb5a5f2a220f2619dce9c8299335a07f4c7110675b4340d7db7b04a208416c72c6d4046f2672fe34032a71654bfe592847c1fad5cc640f98548ac089272ccc7d3c95b406d6de83052870695025c249c4f069cac06a6bbb8257b96e231a36634a2590481882b08a8c05218c7b9c07fa0366e8a555a1576586e2a59d7883f99b278ade089b1a53bd699a6d2612db76214cc601bed4017c05bab166c485699354c093a107535fac36db73acdb421026e391f25529bb9c21606cb7e3239c41bc2137f48b62977c8d434029e6b981420acf5859d0811316f55aca963c64e412f90dc17db8c63b94803a031805445b08e64c2e93629b46ac02bb7bcab29920313668cc56a87d7435cec2adcd3afb59a1f326b66ae0a44c15129c26abe0a711348838257941f5dd4ac0102aa77e7b5bae6234a28005704604091ce2837960139cef018ac0de309d5a178b1a5578bd39b880555212ab6f42927b98a8fbcc04867f810c1c255f32812250b1951c98969270eb8d55ac4157c30106ae636a1f4b215fba5a401d958ca769d4f34b69bb4844e7943f3977d516103eeaa50cab442ae1060b2f837315c81c0e8764c49cd999bc9999722aa82b529c7a81409b862a33df68140b900a1cf2b89b474222e7258258680b47295b83587226a625c73a09e0c38caa029dc727fca6003eb458b92001285478e0df5aeac145538d988ce85a3708aa108a52837b663f01540a7a293043bba5637a06acc73046192f4b87bf1107fb65557abd39d4f3606a4099938f43a39c1beb9935315026ca39a8bdbd45e97ca8a73a214af517e4a744d27517ffb26c02018952a95b51a8962fa784356a9a274836a245cacd39c3e5212881701bcc7ea01a16159626b4951981226957e80063b4fa054887370cdc4400fab480053b8b5c3cc451657f14c58df4a6a898cc93488b3e550c3bfd1344354bfbb900de5a1885cb52ed39743936a55c415293d2672ac38abd2d1671b8acc22460f7ca9719c3619c2f74aad2b8c992b77b5d2743e3984e9a5940c789be80720c8043b38e46669daa2afecb63ed0647fa5388d646be5080ce2f35f0be644d7ab89f52a59ee928c02b646e69b4290059803505579e66fed151dbdf8ca6e4200272678eb970c4bd0a29051ccd2704ba0aa2274a1892a07a85ca4c561d6313cd33d768407801a2db1022e6c27912d778a78ccc74c068a15482dc219b8022c7655fc830cd77e59e2c70889e5b7072ee7d7ed6484dab015dc34f2c8fd4a872aa7e51a8a798570934cdcba042dc9347d59d2079ba526f25469563037c19dbf5bc693100f34303d44c0ea79086053381d59a8f00cbdb9754091a5be4a6b23829cc38c8851ac902bf57cb435586d9123b3bf082ab29aa2b5d78c99acc7c04aad24e0b1a3897d5147668cd6618483cc73554d0a982cf41c6989b1820df87f09e22fbbc4375c26435af22bb63a4437c26da315817aacac365033d4b37e6a11b8bacb31937372daab52815ca89bcb2bcc11679cd45351f627035656e90b83103b2e6ea4863f884c0f5177d20593967b1a4039291028b28f842d0496084f487fcc8514b6d838b0892067540010027db03c595a85ba9949257f7c7f227587db900468131b4b124e97da39a8988f2e412ca66c2cf3560cb3dc282ad12e806772816500e4b612f870c4eb1c2642f67518e94281129ee7c41471a08ae6a5c73396af1946859f08730eec2a1c815120b58ee4a758bb5aae780b9cc967c085fb1f9a2632b5b7c1dc2252c3a2c41bf57a182c73619341161656fc69cd87313affb2bf0806b425725acb072a382896b5652a6d9a33f956c4e65a111be2a2715a30ea57430f433f4d873f1e0a6c18c2cb2965aa9e8cbc698c36f93581823372417644c9bc39d9015117d316f86b6e01acca773bae7860ccec05703f6c0c67e7536e420bff450e08616b48882139a72450f11e963135a2262a002681106423dfb4a9c89298cb7490708a249fbc9a6b58b191224ebe5ac354904fda0055c6f39ce52909875a65ec5574581cc2a1f483c20b57aa66c131777a5cb5287baa09838381821666dfc725bb70352299b1da51b8dc842ec9088de2359e1f887b65765a570c0328aaaceb13c3b4e81e13c05bc36c978ff98bc7374e1a2094a3b91cc528153b352480612f3c40074c2207fec31f4a327eb5db9f5db8958b29c9375aa48a51b71b1c55fcb61afaa75c47ca523475366ff7cf7e95a9bbd0410e617016342076c2656106349f629ddebc2624652b82225b8a262cbbfbb2cdd8cee3f69f0e14cc7b642ab1e4737db18efe70541f595d9f525f55b8c9d90a8831ea98c51a7b997a1eb73ccac8e75e9a75946ccc9e580b24bb37365517c76cc597008055df2b7fbbe911e7ab6af0c17e2e48ac8504cd7c115961f09d27ec072d190242993daa9970b9000e3770bbb38c3c236158edd1a95b846edf4558c1d25b59cb5f054383d4ac98e576257798643c701bfc85266c9242d827b3faf925adf930d3091b5297153f7ba9f8f88d3d57160e7c3f52b3188e47225aec4100551efc9038d5a31bce147170b9cea35420d2c3934ce33047c0b4b5d32f135cafc640b1a44138e1ac6b2638259cf4160fa02cc6e6b6f1ba1ffc820ccf5b2d1daabcec99b8a9705ccf00868fb45135b0a97f345057c0330a2b33aa034f1d1aca11ec41579c6611157d5cb698f4e4a0ee8911d806b0aa70b1c511c4c06096ee002cc2021ad150857f5074c7f709a2792ad9838e0c8cb740187b4d01d09c435d09f20715099d6b132b7456c84a16561fb039e8eb01a3f52d48175a77d58797b111ec1905861c16a41595d6b8b542048c2f90640531c287b908321a1e781a95e5b96b83746e43340aee923621c7acb94288736081775c0584e11e4e5194fc69a217b782cdc19da1b25358a2176d20841a153b2523335cd87e733850137c392fbebfb6b83248b42014a6f82e93ea4aa033cb9b7dc97fa9aa5fb7e76d3cb080f0f35c416c7a79827fcd706ea0e50147c28a1067f08fc00cfb0b763163c7664e20a687f9d6b6383b9d8fb4b8e2f731be592a49b6ebcd21283b1300c15cb2b618aaf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a687f9d6b6383b9d8fb4b8e2f731be592a49b6ebcd21283b1300c15cb2b618aa071b000001a4ca4de60f58400bf843c4d83e9302b6cd287dcdc4742f16e6be47672afd3e4c374cec2f7ed5b974304a7974bda207462cdd86aaeb62a8af88af529adb011939984ff876c14204020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040de6ad89c5e4011da87bfedd46fd0534532ef2bcb1d06dac5224cd9d8c519400e27fa2773075221a18bee7ad45ba2ea9094a24ba0850f4d1b76319eca79bbf30e00404099b1a6ec1a9c75a383505486c58dd759b9488c55a05114885c70be11be18845c5d4534b39dab53e826b55cf304096186809b01cebfad81206ba18bca24de5207', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x4130f6700c14bef37a19623ea5a087b506edee0945db3631eee8336ab5a603e0', '\x000100050001004e44c05c464993e395f259757b0c581b3362bc5b4660cac29cf2a20d40a912a87936464efb7a7ccd3b940de82997a0091a14cf9574c02db750b724615f5036aa40ab21b21efec1016d30bbaf05749b8a23020252e6bb12cba908bf93a405da3ff52a396e62018f1a57501470d36bca78dc679ccb807a2b1af353ae9640b2191650bd2c1e7ad5b60c48175b566f38f46ea25b0ce2c47b5395ba20751c56c0b63c9416a6e4330c3b98ddc323d3ec6c7ac50c90db2e2814865ba9400bfc4d8c8cc539f250aa0c0bf1c979b2054f96f047cc5cbd2672acd36630f3d1a54f631785778c43711848479ec8ec33dc287fda7a4454d88e91002ae582c5c3c732aa987318a93af21c8a3ed0b6bd956ada2015c1420285d93ca9c63010891636d68a29334a13846fd4d40a7802944533821cdb5455a96a1bb0934af8bb0f964ff516a6bba48a89a80f20f3a0c83a5ce0b68a2c2949dd5a87038221f3f628330a4a37793652001ddaccbff9542c51516073b24c8d00542661be078c5603a5001f4b60e8b7825b272c5435ca8cfb4a327661ddc1c6cdf4563606cd6c671d1e566aefa18d61a7a9f8783694b32c97f4bf74349d6148cb65769110f54628f72d702860b1e18c66fab32dd1135489c72f2a9edb4b3cf81b7a6b600a4adb355e5a2e1c761945a4c2ec41add020682fb7757117181683a4c5c8161a9b7f6cca8b539317bb625d90f767ba9644bb9b9b0f873b25020c843162d22238e13a0df70a145a99b91831880b1c0761e01681f8238b61b8dfdab76aa3326f763d30e1a1286b7e7ba160c7b0453e642b612aa03cd14f7ff80c74933baf708eccb66754f46191d33c42373c82f390914a4952e53a24a8c55b56c9eee661e4876bbbe153113b93de11153f585a0f36124beacc44c9a79a826ea6c07905f1538b41b1305cc74ae12bdcf98041558159494b833bae21829ec4b5875accc5c77206bd0849acf05e91c043f2c1b9bf6b38200aa5ba7512e4bb215027946a3b3de35ac6126938e5b44dfe2544aea612d202c432629fe98a46fb9b5d0095b2b34207c7c26e32111742a19ce04cc89b009234a29c4c07abb97b870735a41bd050c61cb6fcb299d6114f131a1efa11a7d117a6028805d91a0db091185bf96f85a00eef4b5b8012524f702439d508340152dee990dc97ca0bb53a5af3404fc27355c29904904d88e558083805b17834b714b165a53e384a3548c646a21bcdacc81d35db172c467a4fbb9a90a36516f45cb4e7813133b72d34ad853565fb443b6f660bf4875d649436f7763ba706841cb2925fc0c501e31820403bd317b16d44153472657eeca040225ea3338df956bc560acf89ea1f49f40a06057348c2aed06a91223956abfa9696c737e2398cb5e14a6ef5c902e6adf76174f0077dc0457f2504214aa86151e75b45a583336013220085cefb57a3a03f13d27080128a979738980cc2e8509724529bcd8400a4579509787c4565a1df0aa96ed295b77c3952236a37d78c15b5a7eb053193b2c330d9801ca4b3b0307962c535d7f966da3989cf96b3a4745a5cb6a9e50598cbf065e7c75794e03e4a102bd75947e455812bfa7c48d01733c86ebef94323375a21c36e7837b34f244741098065f4a9d5ae8f372fb5641b252a6aaa77b956904c5423d730eaaace526928d41fe4b980ac2dde145220929acd21d4f13b791e13567b0874458614723c0b44c0b1a85755738377e675d86a887bb6001fe21419ec9a6f89861cd180548b0434ba9777001e43bc68436004fa4330677b3466874fb80607ad6116828558880acdc8764a5ef12ecee319b7bb1ea9d076b3f0a0f385287de785ce198597d674dcac6e9a99b63f6b62064c9a63ab72f196a5a177afd03acaff71ae399bb32e6074ab418856858ac1957b0aa2565b687d02c37443e80f419a292222b6b8774672eca0599c85e23544e22cc72fa03856557c7c84a672626cc5700108b40c09539b19c782a65a506fb20213b6603a5557f5f6550c0085ac09c98fab1b7d4b3d2efc249878a9a8409a2c5abaad838eb1053278d6ba0435c2167caa5a89af7f817ad7d48ef5d5aa97c8afce675c7043b43ce29471bb6c132b74b6703b837b9901640321a02bbe20737098cd3ad0014bd538efe89500437e3f1b59413451db6469cc91122ceb817d25235b709f1f10116753bda9d21d31c120f8406abe291ef7e3c2e382ca1edcbc63b5880a9a7ae6497096388982833a183c1ad2c3239899a8ec65b129d640158c9597c02837774326938cde56ca031a7c10486bd1b61d01f9694e19824d317968baad2e229e1c254d7f334fca467cfc1907e3f649c5a4095901b39ea809240b7d7177190e4a7f4e87c6e44877d010af5ebc59f2535f65f19515049c36d03211418fe610a70ba6c9187475d682b265c4432807549c2b235e4a7ef908c2ac47b9a03282a8a6a3c12192a0cba0cac43fadc1743fa9cdc7bc2456d86ba59c910da140c94882149700ebba25c8131f9b810bb8567cab0c5fde4c45e6d034005975a5c271069ab9cde8782a0661af764d391653f74a3b33fc40ef2a06662a9a38276220595d7e88c31e7cc13a50a59dccbab338842dd270053284adb3a38d105dcbf985a8dcb717c31aedd16ba4f906ef689cbf1534e42cb7ce1b9324ac885dfca7e04891bd09a0ff72831319cefa730cb4c091507b1432dbb30d4a59292144c70bc797035fb97254f409208f3240c9004ab40c8983231e278684ead133afd86c3214c0247cc1e26888cbb2099d682ca55833cba94195322c51a69ffd829d78d7a1fa4728930b5cc98a4c92073ba0e614f0161764f44e0cd402f331527127c3ca96cf02d3aeab505beb73a22dda2e86f843e32ba157f2bd366a33011c6bdec82018cbc9fc40671bd25663e6363a71472c559d5aa06a2466a95413018ba2bd7c74abf106b2e3f80fe6453418e96917875e8c297d8ebb45a52b77d02a602433596bb2ce2b8b653b8080857ccc21539fc7f269114678812c409100cec32364a53aa533b09c44060dee17a398577617bbc5faa518a7c300e82a4c2d9686dfea3b75121a5e4b2accc52484a6b25d5328d5a058afa56853b4bc413b8c8c9a871c797a0d605ae2d26277d95a1dc268fac376fab9b33fcbaeb8266e93006e97e56e87ea0ec50a7ddab5c717a17eced73a1542644e6848f7773973115ddf7362d81c89956a51953b1047b30d135509f15665dfe7bcc2e130f69b12c0a583e889bd6617c4c9174c86c8af3679b1bb6c7dca177e7d8208b23312e789bb7fd9c044f57e5fcbb79693bb6ae8b4829b38ffeb540aa57523b98d9bcc73d1001b250c556e30a5df37ada34a2a821ca48b42a8f0e6cda72371d824e8e57ac6c8fcaf9a02c73282bbf0116326b3b8bc1b5a4159bf394cd23a3a98571274cc02c519453180cbc4ef0b3a1d20b17ab333004f910966f6469c510d9555e4e87df10ca49d0b64c3ae91f3959519f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820b17ab333004f910966f6469c510d9555e4e87df10ca49d0b64c3ae91f3959519071b000001a4ca4de60f5840af0ab5e518f06c58dee93a42ab793dba12e4c3b9b65f46957e600aab9c072e1ebc8862b598bd2d70360f0e6e5dae1886972c2ef89b994564680105f57d466906020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c2152662fe43f2b7b55f70576f72ab65a8be0949103b30266ed7471ec27d58c759a6b1798058ae1539f1fa3f41df3184658f7f4f8aeeb67c2a5d664cc611fe0600404000ce01dbd70f8d352731d7864cb9ef95956ed4dc701de66386a71b32a3c00c9f12b1e60c58fdba09c03e25de5c7736ccce15031b492a7506974e2245d485bc0e', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x4418839a259bd667fab9cabb81f25dabd4e7ce7c742dd64e2a224b9dd1ffe0d1', '\x000100050001004e44c036346681d205fa0ab631913e28b042f2f112b337cc6b96bc30205d4c4302d9817ff985555cc82ebbf3660f8079e57b100bb06a08bb998870cb6a968bfde39f037345a68b7f046a534050c13563bb6600ae4f1aa78128ac91190c2e24aa715a48d9da72d99096d2f88403236fb08b0218aa39cf43af0ed90f6edb6bd339249c5a0e9cf578299796d548b17058c589a092101acbf64881078b93238acef266689bc6ba30fb8d2817b6d38296fd7b7ac767b60743a775d40266e31c2e36a5bec753f433567febab877b4efdb7675ac25073386275b42c48882c8d464e8b7431a15596cf5b970bbaa47e64734356a97f0324f6812ede427fe48255ee33b8dea26bd0014daba07df20931520a383ad59ef4bcb76461c339370c61d476e65954f293ca8105c4e0a36b27aac36a5a6396084d1f0146c265047b5b2b96853344ba54a81b605300013a3468de443346585614d436c1155a98c91f42e896b97a9b3f46b948b488d516a11e323e190925c3b57c192a625b7183b64ac5a990391b6153064c2fb005b32ed1865e4c190969a4ad076d933b8a5f3573fe36478b3bc8d7663701531b58f2a220032918fc8fc8fc92bf591e42d90254cc551821ad53c7af69db24c80611b29544b840577d728c03870179602321db88723a3e81712cf9c87b17805095f4450774af04a3405ffc01f0e90935307557b37acd2c13077b57cff184a5564148d5b8d34117ea27c13de57adfc20f4164a203c362471acd0bc0326c96708d1c0b85a187f28c60ca75783e74bd95f333ed15a7ef70c525e63d9969a59c5c95a23034b4425137441c9f84c2f25ca3f5278fee4884c59cb386f8b0e0648282ec3c3c8c7c3a8c04c3ca53c9b260b63c848c844202d7a4a7b315c1c96631c09464b2922053828d90543853b472ac00fc54cefd901abbba180c6797a212b33644b1d32b61eec17efe15209274964771cc41a27852a1cf0ba27c5aa02dd829409b0682f87152895530f0c17f7840741fdb1f3dbc73863956e99538180c13cf53ccf499311f1acc06497383e53bef85ce2c8cb7f46a0ac901b476984eb248b6a4a570cdaa35f1521a38b8990a613fa4a630745a1adfd71ff6a6620fb5226d07b0d664773c3ac829c233e740411ec2699b482cb2880b3b6732db9a1c7ad956cdfb6e9e81208208b345d1a2485ba013b2abf5f103ee3acb0d3420eb8382d469ca6cd14007e531de504db8605e5c500d3e6025bb706b5af5bcfdf028e5ab473b42674cdb1adb2bb656fc4edfe815bea2b7f30964397c752bb22e94531d576b1d8522ab1da839cf06977f671e5325a5d7e897d13971cfa5abe7eac4d9b25e7fd783a9131a591bac62b689c4dc2ce0b67cbb03bea30b781ff418c855377ce5a135515e65e5ad7ef87f41b653a8b77ce6ccc27c16a95cc0483ae9a1c7dace24fb921117966c4113e5919b9ae192d254999669abb3d369ed938323bc73b0d942de3a1bbed63068f8ac0ad194c9e09fe95762da684abec98887d394ee9bc783e274054308cba29fe2d590288439bf1776bc0c4b100238256c4cefe466518a96dd181e2f3150e9c191f8a70f9b5b070bd77fe8c10054715e965667dbe69ef5f75e47b73c84ac9109f80c81aa0a13617da911de0984a1349d530b8a8c1e4951ffd1cbe58e24bbba492f2adc64d88742803cfe07e6bf9caad37cee199de29fde761c36035be0982044c0b047c80af482d9baaa68aa89b4b105b6823fae599ca45c151317417f1a8afb238a3745082c197aaa1a5ed7ab6cef476a16088db4c4b87aa59c48ba638d6a24e0927791a2a90cb0596faa1be34c55cd1662e499b71eb56add91a2ea7a74d8b379a081874934bc9029393d78747601b623a9220fab5d65a3adbef224e95b964c607078a7c7f62751ad7437452a7e6e30c53f7aa2ffe598216aa48e5c75fad8c824d14d8c177d97395bf8391e63fcbe7abccb8c8bc3b2b40dfd2296901c1113359e385137b36c64a3f4b3c7ac0472ba731dd52adcfc4b48717527c123499990827875f8e61a3a9c28bee313e26b36c437bb52d43e835738e5b1916fec42d7d3551ed273388aa62948ce75a47150fb1851e8b80cd28cbb7ab8010b3e87d7beefa37dea4a9e0e9c10493028d336b0470b011e895eba6c4fff291419d068d83248f2822169c0001d234130570baba72edb96c9c0598b7ccab7dceaaf008c108351182e0a4feb8930caa572d0fa8e7a0b1ea5239843256c5d901aa402c1a651056858964467b3e21a62e1a79a2af4a9256878deb95728117349445c231bc40e7b12d16109c81a7725806f2728198565b1c545244f93990a97a405e92ee850652a6b49629282366c182dc0214420742210adb2915c658c302c954ecbf61c19c6b878158b96459ea36cbbbc546a909a09247a5d6f493641a42983a04ed752132ea98c0f2b5dd3679357b6329f012b4258c7f5667ddbcc8c240a1f87f1ca94295fd710beae860c2e21516646700b34bc6ec26c75b20d1336b998ec40a675c4a04c51e8366fec06ac5510881b7a788aacb047b2458fe220d7dc30193b0f9b3aa1dcf6369d616b6d728e9d2c503c5a25ea86a728c1812cc8758fb565c49c714ce95df82888a1425f0c65919327076e543e29d89ac11469ade2278193c1249b21815cb9f6331e1d228df6c63340ea2f1633744bd8bb39e8c33d1728641174f65114586680bc0a89b3a89e7e685b33d79f99825136089ecf98145115173b1853033495ff51c81f52ad243208ac70c7415a76236ba0ce5a0f2e99079950ba0c5411b17708e415be4c34bb80c484039a1abaccaf4326809833442c4754891bcd1ff2b6faccbaa09c0704f078a4abbb8bdc0b1b019952751758964229782b539b448c2565a16cb1784437e88a44c2ca7dd514af640808dbf6c7b245b9a9d02a90d922eb887bb7bbcec69b7297a293b83621132bb718794b66282e76d59d41025c2a080e018354b370c31e1c766bb1627155a373f82f2d6ca33467b952b521cc77bdc5c0a590ec66f62a3703cb62ab550829b8491283a996f2a1aff704a5ab5b91552df32b51a357ac72697135fb3cc1091d3068400846aec830b9fdb8375e761b3fe577cfe341a1a0ab038a982fbb5f2ff2a8e0296018cc11c3761605e69c83b5a8088c766153a1fe9bc453686622e94c38c22aa1d7a98b5134f593a06e1549ced796ecf32cbbe0972ca53981732aa6ec5785d452fb153074697f96c55720682c2cb3bb0e3b56c8610b17a1a6576c11d94229b913874ce87244ccc748877c5ec890ce4b76c8406bdf9a8bc9dc62fb17c7e221945d912d2730157ab15e4c26441a5477061b97852b3b3b5a2a5a4ec5ec822697238299d30e30513aff8018cf645a4c7dd01cd4ce5941d6d5303655a1905d0f7ea57cda662b5adba8fb7d607686eeff8623fcff3eb3422086a05d2024c594a5d47af9054f7b22f544b9d22de4773eae06205421f8d38570f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582086a05d2024c594a5d47af9054f7b22f544b9d22de4773eae06205421f8d38570071b000001a4ca4de60f584082cf672825ab302d48511ae42f34004f9396dadc90076d1a18ea772229f96058351388d8a72a04e4ed0541c85349170a2605675623bc1f62cac7eb02f342c70f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ec69b4304cf2299b93f1156ea695f7e5dbcdc25900f0399fd24b648675c37fc2a7f4de802cce1262e95505e2e1616d9bbdfcf2892ad80bff6376ad9375b599080040405fff03d78594ac5ed3edef7b9cb489080c7d67b3a02623d6346da2d5720b06468234848952374bac7b4066d93bed225eedca664e3109896763f54fb360e58001', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x49e5902f62b146696a5a7e46fc2c1620990922923801ae58687263375085ae60', '\x000100050001004e44c0b26402b15b75e8814db0778b24880ddf73172feb33cbbb28ec255456483d1ad047e7b8415f5cc48e5c5173d43a4f465303b77704a13818faa65b5912d14564908c77094c525b93574e7932776442271332b867ac1589569920372608a6db99347dc14c810655b5fc71063279ad62230b863c852cb1417b39e7831b71ac4334fb44a2276599c46bc3757d2d5acc417c8a562337a05c6b5da003da35377d6487cfe6974f175c5945155d9b436fd65a81028c6bb14e342214641784f947ca0e2bc7a7b8ca423a2e74c128e44a598d3aa829055cf364aa5eb04fac7400f3fa265048c0c425ac97a0a9e474688d19542d2a053fb795d8a6246dc3cc8e1c4b83c17163b5003e802d60c38ccdf38df3cb4d551aab7526cf84b1cb6649ace337525a78c0972b51fbdb08e756c1ae55ad8c076b77f464bb95bb37787e87c7036b1586ab1a334775afaa7298823a9c6b30b370f012ed304cb1e2a67282438636025d6524d63c317b9c295b98c5a0d4b679f21ae0fa4758902c5478b894b89774857e32010ba5eab92aecba2108032cd333e6607c579b8028a4b7494812e96a2d1769bf549655b016c289dc1a544504ca80a03e7103f7c49cd4fb876f7b06bbc17b9bbc24bcb87e6cd2cd3ff1126c281178b249ebc55bd31022f2b779d89c4c20e69fe2a7ab039a649e67c1796a1d37908ceeb85b6a19a3ae2327c85a8fcf36b50ca169ead54b870321b10195e7b491c9ea444a1a1be980967e701901b062b3d4760bbb245bf31d57e4954165402e5786bab07bc8022271916f75b6b910743475b5c0a0179e7850402d4ba801da119a9761461864e7337ab761566b52483564214f51172a767f2c635b0d3336e68cb710b441fdcb7f0d54bf9775c49f93c3c33a0d2155508538994eb7cc93d913281b11b9e6657738b3baaa4904262a8a63881324812c1221651c3f75487ca05b3b976c188263473ec201d9498856c76901b7c832921ac06ab448a681faf71d74d253ecb33420559bd5b526d86bbd42e72efe6997cba7c1ebbb8c9ec511b0b0203f34a89e66b52faa973196a005e5561d7c10831301b4694c471a5e2bc8bcafb3207c2a03f94996b4200195b18314b470bf4155dc301f69a92576b5c1c4278d49eb0cb0605b5d0022ef93cf56ec82785cc5df5a11ec1c4777563841a24a48aa04886683877295b32b3958a93a240157759108081baea3a3a5415269afe3211e3450dfb97c9b40044ea4c59ec00374166d51101f22f11cab79cc8e8cc8422813a06119c3772e4840217de0a91edc4712fb13670179572b95fbe74f8d31b021b316d8f0bd4a0a187269c2d939552e1a1bf9f87030047fed317a7a5b9e8459150ac593b30aad83d64146d5c9a5869c4e5a63dd06a910431fc2b250616a4fb62a200243671a3514960009956037b1ec695ad62c2aacc4d9621119361a0885c6ccc941d4381b5f6790bb487bd5d592eefa5962554bc28783affc0b7bc1b634a490107019a7467f1922b4c4804d85453d15068639e65c37708cdc322b6ea690a445bea0a6a9b9390c585b049b572bd4038f03864c69806aea98598f427b2d8b7a848150b14a280b805c4cea58d64772f1a93ecff79fccf8ae78869b88a3a8f12743f05e1e3e3f01a2a6921bc41bc09b26c870663a97e489683d4f4c98661d6398d51a4e04bd00832eaaefbbc3a702b896bd1142d381e2703fea527744c0bafcb24d452ffd53027c366a227919ad79933d91a069166fafba2f78e7612b742657504cc7459a5a126ebe26c6444a105ebbc05ac5c81033107738341a2788f3dc3d88c652b5b7701b6cb76d5782c5b1220715b29fe7c24389c3d67399222cb33701972de559e845404ff36d1d4153ccc74716b27d208caff28515eef79b842078e85c21b7ba3666fc4c4fe8151605bf702596ea48af0adb1209f694c041c982615de181b2f70c2704f80bc17a40ce8170d580a400402ce7bcb2847c16d856a0f3840d9d2003a25108733a400d36cc025b4e65248fa13185fdcb150fe728755b111ed18efeba16aff074c45871f663a129c586c673762ef791c56825c6d9b0825a844a6a2444684099358935bc0797c334f60846db5396e8c72c0b7975f6530f26388969e1ae6a338fc03b0c056a95f4891c19ab95fec8c0b833155866ba55fc76b8c70989faad4d3c315e7a06c67a5c0452c13a8c3ab7b968082251d6f11b847245a84b6d2e94b542f03110843ea1bb99b745a24bf649cd5395b001885a2b08c4b76845f82eac27a66d93a6e64120c24a0941d18f09ca6d62d34ee2103641006aa7205010160292f70081e7700f160e5938522de2c9cee0152c86a764c1a547b551bfd01f37a92a3ae5cb5d5703ec38645273cc9d990337c81cd45708d248ccceb1943486980ed27402db8c80da963d057fda425f04c50d2646c38e2b1152f2185acc1017e47706aa5dad149a90d544bd364652a30d7555ce65a4bfddf0cfa57a005387cc1d8234920410b3138217930e7f7922cb6c99ab9c2bcd83bbed4b8a1702a82df4a159692ff62a2c36fc0bf54c8e74dc98e072016985c5465a6bcd10250253019d3925c82a49ba86846e6bcbcad28777f29c083a58eb6b572b986612982bc5094fdce08bf13b215fe68951c816410c2fb8aa3cc2e875d1d30257e6946ad93fc71414b162c7df2c2fb5e1c501d86c7d51cf2d87c7931a30b559720b1374fffb74ef100ac677c28329ae742629f084a9f1f2360620afb3aa967f696f1b4181a141c7e1e04115d3a686898166b1416fd9b9f41907d2683b3da5393195201bdc5f510c351762ceea8979f72c63912801f191cb9995067c8a7edbaa027c5335cdf95880d500b47373a8316e46d4af437b68cc4a54e5151acc397ebb42199fb8beb8e97627a5ae2f5c5c8031c6e7ac87e25b670e65cf4ee813e1b89f590469d7e9616cf90c030a50a84a767fc24e978b0db4e655770340c941ae7bd701e63086aa3a7f9919aeca89ba52441266586949526648862478a77ea417b5e9bac60725afeb6504a0989f0d45711986811ad43671258bdd573fb82a042329a9694390341769bfe8a67f95a6cc927f26366cf638083ad20a7b618c92a59627e092629ca1abe3b48fc67ab2c5c27d1a110d59a802b773ad7bb1d6b714d9d32b9c5771393b9224d3b417e93c6664c19d4b9cd47b8138a28a8dd0947d243a391653875722cbb737bae9145af02e2fd996ba068d4db57e8c4b9225929953bc2699b6b03c2932c6191b2cd56c5a642950f6b0fd0b930c7c4ff917a01665015b797202e81425b4ab3ec617f9abcc1d57138ef96338f053689476ddfa8056113bdd6c6c6e02780e6376b6b9bb0334c4c598fced4ac9eec2d7b1b01efe8145ddf5e633a7128dd96f18d683e5e2cbea6840d577a7be13b0c853b386f67065f3662ef4936ef23a5f20b56f3aae990f871a0399a24fc462178679e15e2bd5d5758a043d9265aa59ed67f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820b56f3aae990f871a0399a24fc462178679e15e2bd5d5758a043d9265aa59ed67071b000001a4ca4de60f584039903a0505269ef7f4f56a1560c7aa9549342f18292374ec77a4a40c35347f68507f8cddea90c15c0f49488f4fdf5aee7d6ff3919c6685616e8856238cf6440a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040b5afbbbe5678f7bbae2c87d91f227100ba7a04d92116ab1feedcf94d42821fb126b788c1368e2421f9bb341a5c507f7fd2c5d3efb44c666fd92cbf36d2ab0c070040400d584692103eede2fa2afc753790a5d1f3476169941782eaa945c9cf56133ef0e47ad8986129364da280cb9e3dcb103c161ecdb68e21f7abe9a258a01adc850a', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x50ce1f505fec59d5b89402e4333b61ea91eadb8f86c942446daa1dcef3476d95', '\x000100050001004e44c0b1f9836e3a903317b1a668b4fba09e30eb5216b1769c76792184c0b659cd7a2b33223346a4fb6cb046c4495aba11709513d538f8869dc52617518156c398ac625094b3d51a1d796386209829403f13fb25b914b7467789f2e63adcc6801d47b56ed15a03b6c5e0196fe51531ae6a0acbfa8d9bf265eca8177d406135d6ac8e5292f18c44d2f52654bc0ea9c66260661677cc050fd076a504be41e37dd838c3657c5c1be19a12c226e11a7a0fab229a402144a27244527c25368b1f91b3689a8e52078710f86bebd2877d93c906b96b23f63ccb5c9defc261f5b52a6af3aa99c73ffc275c766c443fd2551662226689167df63c603040c13962d5840622d1a0842a0add3185262c9ef4a068e9ab9c5cc283429bc027f30da5370f4c4a5912f1c2ffbb4a7b3a3abeca1d850357e8ca5712ea00ba3492757883af33cf2bf601eca80dc473872ec169e8a38c539c7f87309b6e90882dd266296cc9f618919e0c79838b1f0a5b09b1658bd8e1c0a9d159b6c28757ea858bb760ebcb427ce67f6a309ca6f5431f503f9d10cf9443b952b674e37b256aa625e8b22eb503623b58312838b2f6e5c1c9246e967734a57485e2d643dca6525352addf527b4716847b2c9b069298f1687f73f66b95698b056c4d1e5a5d66e6334058cdbf8ac8670c3d1244a3439a50b8852219c372d40064aba12cdbc6a63b98aea8774df531c467a335ca406829cc6421f552878c6d1925372577705be91d569b0001ca476a07cca19054210ca48f491b805462386b4a4b3782e45a59a4bac0074a973d90b0693b4f5d73ca08749219c0992ae03db6bb142ee93df2e860bef0492b1cc96f335d0923acefdb9c489b4cf4db5ccf0050aaa404d7d61e89509cc9c00b2bb489c7ba6ea5aa57b3b17627598c5f43c528c88632f1334c3700cf583a02a229589b43d017cbf7587a3f57867bd793bcd79acbdc01ffe04e486a9345077696acb5416aafb4ea488eb217e2a34faebb4957c3a17793998790569643799708541877389cb100f3accefff37d7dfc2e9dcb97e2735533991c3598220b75cd50632a84b4c8295152698489881ba74b31c7e009a805f4282be834da3a3da118cb9ef8b0d7047058bb302c6564e56bb29b6c8ffc704874a56fdfc4be08a071ec0665640b61d173133beb8b00392e7b8a3cbafc8e5d214b96e525cd02c7d843245993a495160b21a8ad78901dae34a7bde45703f311fa698ec6356563e08c462574dd4a4da5b09377181f1b1703975021641439f5d173db654c3778ad20e4180d04bbdd924f75ec095c1aaa4ae6432dc5bea8fa92ed966798c60630846bf72b844da7511eb0365c76886acb6f42aa3f54d876d8b918903917daba3bd2740508b6553ec54e4800b705d45addf29131252fd9e7386bcc9f3ee47e06a6b0667a4ae7a4ce2f0bb563ab5f36917f6230a13400420cd23051fa816dea856bf2c1a4a30396e42f444287a223bd1b0a08bd602477375e97a589b1ec5316a35f1e396b16e277442628610b5423c02907f18d480359824488a0ebabe3fc0fe6478e631a3e67421616070b8d9655f3973231a5abe3359cacfb2c86a70b02e4afa100772f95be57732f68d741b4021a3038a4d9a3eb76c56f6679667962610a2289fc9b891917160522fd4da643b7a2c5eb3ecd7d5c03792fc6289ac4400a9e826262575a326dd7de6e85cffec273f8941e2a44c0d0a7a2d9511b0eebcbc813a4f8c2481b0920ac4c2714571186e1776bc982c9839a6b654a78a56cac94277664bca007485b37abe7cab4c12b83224476f05232a920b7fc88c66e03a03b992ff15756ce871e0577b056d8609bc1cc7c56c496d76513f414915045da37113d09808711747919bbceb808325c84d3197e7516926579a324dc1739fca06d6578e520a06d701e0fd71a26121448696976369665b7834eecc490541c33cc10664409b685a7ed020ad226a7c9025bf0e8a66c1a673de21a9a69bb60b2bad68368c88721fe3ca14928b98953cf1449620c38bc108bb394c35633f469e6492ee832bde6b71e65438fad786075c18826e47527d01a6618c3e462936ce682a8818ab0796fec12afbb8810990278067a82cd6133d2605160f342992699be79c4498bb071459c00a3b666ec658ca27753a3597eebbf1bd000ac40c137859791750d91aaa6e5cc903a816cfdaca6b5e35891b2a04715951423464ac93ea33768e854b55dd54c01db1efcbb02d89060cbe3c11ebbb81ab94f1d89a3c9e2b0970253139659936439e12201c535149701506da477d618481856bfaa7b4024cc7655d25224e631aef3796549a70a3928216c59d21bb41f1b614a9ac66c8365ee356e1431b7e0e23b61e5189b287c65c11de08ca71a20757c05bf7223a413602a70f36e02a200a567603c90533df96fae1ba4c995a33022b47d0a807549b26d8b8e83d202abf82a98c1b4f5a0ac69439b1b8c66c6603b02001a884273676021567970a1e6a7a6684da1306e3ac20521c78e07a30480f431ba49a0223bc63fe32a3352a81dc6cf00db1f63ba9f0b8505f7ba4b83115e504418e403cc42c31d57d50cf8278baea49d5c16bdecea8f3d469535e95002b108559551d4839e10c3a409688e7a1cbdfb34a5272784c0fab14a41a84e701a4f6a27255c7c5d4a82d273a1abf7ab2d7aaedda5826270bcddd0af8a0905b7d7aa59b249969caf94b14a7707248f2b81259b191bfb6efa8bc2a0b25749880144a1c8b3b5bee0e18184125ae3f74cfd807127270620516c76c24a06d01a26652a07263e0a2568d69b42eb36756c39c9f7cb73c062be5ad85586287be6f8919f9866d76c5d6d82b6d04a43bf15cadda206d5272c30cb29c1ebba1cd74616949d52c93c16d4132e41199ee8a1a9857fd5b025566cc843fb62618652e2c5b867855264671be88b0cf73a94dd52b33067999dca9134212af7a4cf7d477bf55807077685bd628ad2582d8b7c44645b827722b0f9f0593eacb13541bab91a77936b7635c56cd872c2b5870e70e6445d4455ee426cca021c2ad0a5e7d4cd9c570eaf52186c7ccdec33114554c0531728e38810741146cd62082a92ccb7d2c551339aad221f2ebc7329f77aa7ba6e23961e9b9896be4429b27342eb538dbdd7b7e0849b8f2b583e5cbcf1a3a7ec287c0eb954db34284955bcf6e89e86bac458193a3006998ad09f68f240996c887a19a21c2c1b5229cfcb75a43e551a06998bc55bce13f875644216e5548ce6f1162f8c39e07cce21718be832419efb4ad5f0b61c089d3105710808c8994b5844d15a021625ae03ccddc76e6d27a66d766a730cc04ca60d78da0d23983b24e27c96f2933505fb3443609b1a38b343dd7e1e680ef31eb3182c4792503b84dbe79e962587f49f56ef975ab16732eab7f290e8200824b8193d497020feb433ca790520c468e140ea4aebb7714cada0352be791f2539dd8f7072c020197c6ebd8c44505f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820c468e140ea4aebb7714cada0352be791f2539dd8f7072c020197c6ebd8c44505071b000001a4ca4de60f5840059def9582ae1bc5e2a35c76a9a9384170d1fb010ec90974b8fb4ac747d6dd02c942d0f585c42b0c34ca61705fffdd17956050bd40b484d3d2de7648236db702020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040407cdde75b9da5b97fdded7139cda0cc20d4f972b9b9ce64cd0816f0786913dded6c3b3255509efd27ce78ed1da49b6f87e553b7acea157657ae831b2e48db5b0100404049e731faf3b6449fa424a5f00610861dbea48e7c74e2dcaf4cb3f4d1b7b79b89f426c9bb71ff591afc82c96359460fcf4d6e8e19db8d47fc43db7eb205efac04', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x5389f4ef31187bd2c42125167611c2b4a1fc7bbe142c29472f298140a3f5c396', '\x000100050001004e44c0d5481653958acaa4b60118aec0b9124d923376c067371aa97f723a84428ec5dc872b799e29c76572343db39b8badf483fe5555180a273e657e61648b63e0a7c59a4a6f1151853c7daf3cc187585ec0e24f02e11dbde145ffc0c210c8310f02502b7a8417428f8649949b553ea5310990d93e3c8b9ffd494e84d678e76098e88c9c2706541b8a07aa522ae80b879e51428bd7c10ec97ea98823e5d3c7b10a309a13a65746b52a7b3851f1479ae8763f2514b9361ae9a0852bc0b705e1136746c97feb3f9c911169a92ee6aab350119f7c777aa4f25630b9907ae7536225973a1c301b120df9e3afc0ab441a3224c5697b27e5a0e0415220e8b902801c64587511dac2393103bbe22c7a1579fff9b3bbeb82c1faa5a7144bdc83832a2902f9938d9586ac54fac223b026d0e668affa9a39913e86833205d5be09cb1a0ef97711f0a05c056c1e17297577099fa7afed618e4a85930f9b3827b399be6648b576792460972998256ec8636ba1a33bf9100f32b0d5d88c8f91c2b4b0a451639f4aa38462337f19cb48be6619a3bc33cc130aa3c4a262c59ba94420be6111b35304f7c31dc5632a3ba4a9c36578d75c152ab34350d14f5b247f94d79cc81c96282708e164194254a047b66b56102c7eb091c5265412dab8825a19540601f33124a5f293df535e51cc7130340c2136c77142afe27942e2e53f3338ce8f2160a41137c609443493661760c4273012d0a587d7c942cbc2710ba97a0d7b7fe7d34ca74ac81be41b20e21a4d0667d0a32c4221a88e132171f463542c33e612616352bcd3db1730bc6b6a980445a6484993c52352b8d81b87b15c0df242b72d90987c54757a3b0aa490927670490cf418aae21a2d497c70f8bf812366e08111e8550b51703e60558de4f618558b189957c9c9b2690f163cdbe7b599d125d52974a09040dc8bb267075d8be19e54f1b7e735a4932c5ac4892709932e990841fee6c76b09271bf09b10639ed15556d026449fd900951c9ed6db9717b14c98ca51ef9025ba291e4778783ae61edd81a2d4099d37dc3ac8459fa3b56b33bc7215599846fa9a950554d9a8919c516dacf002f5d676238964dec3450e830278544bd54b775667976959493d263c3c2b24fafc972e4208ca13708983cf24b2a398008664741680943ccb53c243eb3a04e42775cc4defe593527b1b9ed40290ec5002d21621a41e45349936da6c4677ce5789244aa8b897e8cf71638ed069baa7e34bbacc5398c45aafe232f05480ea3b8c517ab85684ae0b903a583aa4fd10662d741ebf6725952a469a0ab7457345600b122e859e6f666f3ce48bf292ceee5003618a4cb2c204b102a663fc9873320eebeabfdf022820942480a59a69576ca6a202e293400091bdd008b9663020a1f3b81bb93972b806736b01e9f6599ef5bec48765831521c43aa1fec68731562ca652395f90929a526d5abb7923e8761da854813a74632360bed00c89135e5320a69b4454028571cc023eac762ccc739f9492883a6b03d062b7bce45e62875936c17c61f9aafb839a0c6b47ad046e180c54eb0a3ee5e38fd8e7bfe9e0734f4265b67c64596363e98ab2f62601055953e26b83e7859989858231668a0eea17410ba15bff103a3b0f8bf474f23fae921dead7fda368a87b8169ba4876d4c485fbbad36d697d9912330c8e8895afb19c32e7c71cfb1f27d972340cc56844c06b6871d45ba854d7966f6c9f5aa9815202c54e5363e8011c80d34beaeb4e1fca0a55484cfb818c4311694ae0bb7d7b6632b369f3753d81849ed607423772844dc674c550346a320ee469664a25bc44ea86ebb09a83d748de49688664a0f58a17ee4c4d48d02f6d49b2dab946088230bc2c1c32f825d6915ce0bc9fa52a304db0181898399a1ca34c77a0a363cabaea66c20969f0b238a1d696aab6654da14d0906989415868b929c596c20b64079ea74be2429c8385c5e66286133c9637e0697d70b1cecec0bfb4718168c1bd65a2ef66ab982f6c14d9765bec34aa1b89aefc49b9fa071e41aba3768391a61a01b7a1e03e5c99ceb1ae8921cd9854bde6b8df0e394fdfb37ebc94a66c6415b721d38214935022d2a953ee62914da5698c9d8c1502c538d7449cddb4b23289f5124a3c486b43489a9271c51264b287425abff30ccedc81c85c34c0fd5868fc150e8105473d6a7e4637eb1c691aebb0ce8596e0a8acb1cf981e415b4e1365f9d3605fb05723f2677c5a9413a391e2d3723b9d407953c56b7623fd4d8ad0ce127a03c88905b29c0c3bec7504b2057ae1d8530966b092b15998e314c195b9129f445b133836b75329f1cb9d347346b24b29ee14d728ac6a72b144f4c902780263fd81d014533057c81e2169f85f0934a3685af15be2da220f744444f270683b4067b17841798a0a0d27f33db9c146286fa462765b35c4e6a945d543f05043def8bc92a16c85699c827019624343eacd87fa9ba5419b3a0ba5b003abb661e5408a1f1619300b4005592e9e48c0987845fb9303d33782c8a5bb50114aa3319bda37ff1b08471138c6aa762c72256e957146c174de3f6714118b3c3227fea529b13737213f2a25649bb9e16a13c49a404233ee48a95d0413671c47a128a5d9ef0c78ca1926bea5abbf43788f90074661fb45773bf00ce56221d84e603560601dbf29715d449b0a0861aa152eda17c6e14680a20a5905262bd184e37fcbd5f94460ef3527f938f1dca4ed6653ec5611f21139c138a0179dc6bf5cc421b20c89abb8ae4d738eb92c46615aaeba627ddea3c4533bc3140511e3bc129218b93264e68356e09ba5ff270aadaf167e38629ad16911748855af34fac66bac1bc2cc603c618a53577dc416f5b03a7162e5b5a9edf8b30dc433f4118b86e17a3d96c593051b245cc3d32d92d97744bf1815eb4c21486b23668946754f3cdfb72c72ac0a731d4bb375c5f51294f043980f32399c61ba56fd701d84121ec2a1d2b612144922aa3c7a6ca024c21640c75aa5d6b055f6e862151538d3bd6b22a118432a230f9a362ef08af7044950f4801ca780a4a29afe9309615d52671d944594781e1dc88bca025fc5ab9e421a18e25a26c4761cee0b689f2517f002cce5b480622417ff44467677e76337d7ca76550aac61812ca861213b0ba55e8ca62ebc1a69ae51d2dca8cb6fa973c8515b7f4a41f57436e82586097aac6146906c307c5ea9427930cafb412d1434bfc74101344227cf17525960c43f827f2729cd1a7123c8b650d2b9d1481aca506758844cb361c0b68f09f8a272a17b90ddf250635494b9d59c7ac1658d7880df9a942bb30727212388925cb073ac20d25b665575aa4b755b1d49fbed2027a96315f1a79441a4978b73fab63dc83c9f943d765ea598211212da427a2f93f3443a7d9c5a1cd96c48dfe593befde2907599e1f20ead3f45e299acb68427e357d9860bd7f592c0b24b5ad6d71d7bf4aa486d92c2af0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ead3f45e299acb68427e357d9860bd7f592c0b24b5ad6d71d7bf4aa486d92c2a071b000001a4ca4de60f584050cf3a7a00a942dd0d12c4873a953374985d260f584c194aff0779757082322059f02cbf19486b98da5d4c2a4a016edb0a888969ace2628bce030aadb0f80c03020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ad89ed308b95e06def01122ec4299c1de6e4a6820012a74349c131d963975aafa38d39fd9cce72199ef8f5f1c836f4d961f84f3c4e5b2c6f5350f967bee4d202004040c691c37e1d5115bb38f8cff31823efbb9bf35a54f85cd4f553c0f45b424a44cdfda1e53ab6e267c54476fbd6c61f787e27afcecf0c3c4c6f17330e55116c0402', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x57213f30c1b6c17e4da2bf7f7c30a42708a9666209030db66d5bc9f37aba1cf9', '\x000100050001004e44c042a2646a5c18fe6194a0143e7f40b59b3a1ad0e9377506b16cf169c0c26d3a22c5b093a1046730c57377dd099cd5a5c1709bc558dc767b25198aaa535a09513362819cbb367666cb1d8b8560085d4373447dd03cc2123620802367da26c9863cb14c43bbc55f30c747343b4bd99c2ff3e6757d1625e2fb45b4a06863c4b3f6a62efcdb4513b161073a08c64283494060411504f1028f9aabcbfeb92faa8a08b3d0329d20bf5fd9870ff7cfa2a611d888758d744a8068bbecb8494ca362fb0404b9944c77c2564532afbfe0b6caf5670e05ac6fe909a2fa414a764052aa42b5518975082fb7c401d4c1920d427708234087cb44f99c55c33604a3195909548e7a62ae77950cb1491ecab177c20716cc714ce884586964b885c16626149b3570312139c818facc9c8871070a106c008b8285638d592793f1a42f92bff9aaa1e1b10c95ab9d3b0c039af60ee9736fbd963d6f3839ba75205bba76b64888603517c101ac6a517cb81529d0d588ccf8a48796682e0c0f992a08c1568edda71e6d400dcf47b7bd482daabca9684cc42050adec5a1d5312b211482baa8c77990540d8930cf74cb657bb6ddaa36650308e43dabb3d2039cd3179f867c0032b61d1c6aeaa08cc61e9b35533ae9893998b626ba028b9d43505a8fc550b52b2e279cbcfc156f2dc998ef6c765e749155a3e412c353fe477da722a4bfa2fab4a600bd62ca06777635873987548f014c278c68dd20b31d3187ea4c52dc1b2cd52aab5d1c5b73c623b546c44b3126e070140a8bc993bb10310d167df9ba29033581a8b4819ec967cc4ae86b9b7cbc00bdd86cec83b60b30abb4f6a3191d2847a347833721b34f4a590b980acb51a16c79b82f500a636c35b37b000dac4e9809b66767b63b05e0ea1359ec41c40c9a82b0b2545ec7748d6860be9bfaf0c0d14999b3b250b39c651015ac13e599eeae46204698dfd717cc7051865b6810bd17f0c8b59ec90109d758a8679316a854034435e0139c1e3d63ba8f67bc8a17211ec74a9112ba9e904e83a25cf780a3b4a1c1ad8341b8934c3d22ff73675d1c37ddeba77efa91c7d8187bdb796671718f319095a4593b6ba8750c88b39dc14a1e52e83e96d80f03274cb155a8c4f62785c3e3575965b5b5e28454093563e638bc8a868f94877ec0734d98508290239434663740283aa0a53a2424af004c5a8a25862118708448099b50580e5a9a964033e92984019b09d391a84f9807cf8ab8006a5589c78c0804eeb598f231ac08105b534a48bb8c50a4b360a8963090039a393a10c94aa72ae8b88ecfc3fd2677aa73a651d02497b4964496b8110948d7d7c35fc8b467c4790dda710a768b264f1ae734405a6546bb147670afb1781f110e7545d23b951703417c737320a6a29f8f34e64998d70f1133a119de553446da44be19335e9e60a1e3c5b64f6c9d28630df63256ee0318b8792e974481c08c423f09de1b940de55bdad279b5a973e3444648f13b8d11a4e820922228902b2e5749bd8a7916b569106bfe1228fc1e8a2b6fcc9ae68a000189e7368262476574f018c93521660f0719cc24ae2639169809237dc032e423f22970c4776484b527235a525f0129ed55586bd7218779f596902921269f70bfeb2eb409e261a89c994b9896c59f7e56846c9267eb8f16e057e77ca18e4b6409d2627d86be3f67aaa8a6272ca356a7e81aeb3f0214244c04d94a5bde0aaba7a13e60c90f1d77e705baae859a5f2a58eadd9a87045cab6024726fa985fd49fb7398466cb44fde26b82c07db59c23fdb4155993142cf2cce9c7cdb1a768abb68d78e035d724cbad972a91309805b98bfcb5132db3622f8219af058f59e7a95b97c52d4a71bbb52a8f2cb49f824aa030b5924903d04a064f2a5405104012a15ccd6c91f16a4556e196aafb1df6688ba8e76728bb894fa868ad471f115b312ea9b18203c260a35085fcb71c22b59b7819889c12cc619eb7163c839b7ce153681145c29765b675556cd6021d5ae40125432813f156c53c418c81a700b3597a1803388b2803788e1327aa38e1869244092940039ec807b92824c2ca951dec8b773a67b21a37a6648152284b4d15501456c7443a98606334e4c487b5775e710c0e96c28745725da02ac45c8625879c72c08831f02b4d59321147216b6c503cc48c5607cc6887f3c7e042c26a375363f67dace18b2da129f2a53c0526cf6dd09c6897af2825688d142013f0c245b75b831a5262f23620251d9e02afbc81c500343c98b7792d3b520b9b6e5f2b6863a232f3275402e0c5e78b645f3b9437241e64731c459134dbc38d629c3d934a9a76651a0792709e07904077015adc8941a50c479812d1903388958b3774777bf06a026946a9d5b0ef4509adc8290b8b5d58e7ace05439037091e10011b971421f66b0f3e9c0d8459fb0a95d30c70d96d4b5f6b11bde1614aaa563ffd735ab594794985fbf9acda53344364a6c88671b17c5c27c4ba310275545e78b6640c732b214c236b095e5a9afe35499e64eb7d7abc3e2609d0a58335a2a66031dcec56bd36487a4ac35893aa2799891c265952c5b5ebc3cb7b0d768b1a73e356ca7389316a2904f14722717560a1433ca2df3a763137356bba4b7f9388f7b3769b09910a93e6cf3cc32665f30f4837a179636d24d56d7b0b5acbdc61431dba27e6f7199cf300a962769faf13a7d3740b84094ac0835c3bbb42c5b1e8bf1c5d5996a2846359cb11dbd46aead091e7709200c793a5b1b4a6143663076879976510d59b7da289070932295122fcd57147f06a55f721822a59bf402b976944f01443b77e462286415ec138dd988cde44634468b2ebb718f15d2bbfc7a7a65563f97b60e9494262be4560874b7ef96cf0b3857e7f25bb38a4660ac05866b6c4887597c941744400671208564caad5a2c4fa9137c8322c7646ac8f8464f76a42635d750ee219f38784529d37963b833b79ba82bfbc0674109881a70cbd582cbc2048e49b420c34b2c294b4419003b10af822949be12674064b8b2db74134140c85ac9ebe52c44a4af9c5904eefc0a430bbaf5cac5e61a0964397821150542d75221b569d46c3872547c03e2532ab46f4fa1cad20495c4b99783653cd1db1af001828bcb9f063177d306444c7c3aba809cf756b61ca08c73b68675109aabe989119c6483e6a223d667c7f4109e3bc7a5c715350a36920ca6e5997e4a88129c309199db79206060c49c47f615a799e94cb9d9596cfaa1945a9635d7c4a5257a12b6a14cc808c98443c12ca15dc28d8f51be3af9cc17f76e546ba891044ee48389561b0c72282dff3a82c32c0b7d3643df2776afec501e10fefd2223ffdb77fd084422ae154d80eb1dce778bdbfe10fdaaadc9c12a28a0bdbd971da84efc6fb13521ce352b1cdd46b94ff674925c272104d383fb13472037507683866933f51730096faabfee22cf0d5cefd5263544808d66ec68ea6456f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582037507683866933f51730096faabfee22cf0d5cefd5263544808d66ec68ea6456071b000001a4ca4de60f58403045c210bf6bd1a61c713787fe51687f656906f8a4e1b5ccb28f5a99a640c57f38aed0caca4ce83ee7b9fcce2b6d490c2ad9dd66eae97767d9f4845df608ff02020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404007f5fcf17bc875c1685c731b643d65e7cb021afe30debeaf8b091cc6967f987e90699ea840ee588481b66fb220b80b9b2bbaa20839ff159b697a0a2fd9be6a0f004040bf689e18ace41019e5f381913d6f93be58f9ba9a5864ab28ec074d2375978d1f6d44e27419f075f8e6ce239717bedc9f42d1f9f28e33d346242ce077ae997109', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x5e160ce31b9415680c98736c23b8bf4d28c937a065f761cdbdb6bbab39363277', '\x000100050001004e44c01b17439568ae2d3631f82822e67a7c491952a53bc1f422236dfaa96e2779ea7035a12c1c050929804398dfc7b7eb300ac9e4bf2d72a58caa1efed314b4560604e1a44e297d889522af81b244a1b6d832140c603135271d515b8d4081ab65356d26f71e1487b268cbc0c6b84456445c1b19aba05c2d91f57614478f84e0b4efb67253d143691990733b56aab899c2590c53175adac109b4526571d39ba3d772287b0693a6027911aa8d70c8385a9923ea5e7c2847d7a693e637bfe5278654524241727ae30b3d3d44bf252c5a15e3ae2269a4bbb382e524ab1949ac88a08dfb990cddcb9684308e3b85a3550375e2a315974a7057010bcf47435e7ac5f7a6986e568c54453ca2c298afd01d01cc1ee8b85aa7fbccaed822a3d00ae47b419de5047740728fa1b05229b69f51b053d652bac426a406082a62c9ea7556e8e396d0f9b28361aac8b00dc512322e62b5f7cb6d94643795f9a2da29134a5ccbb132b2c1f7b482c712d9dc8060e047bc8909ad488780a1216069b5610495bb58268b57a370c568abc51d40b54a4180c006f03576e57c4db6b27a5aa77c188f27f505971a9a50e691ef492320d502f52960d60b9078f5ab0fa5a413a8bd9ce526ef0c5f5b05afb76c6a6f3339f8c251531278c43a5388dc45322307ee36bf4a186e0283492aa83c1415489f14563a6465182304af57456bab89c99aab8c746fd9acb30da56406301d4018a0397c282df50ff0204098d84ece69ab01d225a0b61f2ab691e5c38c84268850631f9e1253681b8eac491759958e9590a419148f8542cbb2e75e54f39bcfa926628202715c3be7e68e723a5443e54a25ec8aa55c0e0b33b36010a3e25c7a7c08aa6f979795a85ce35ba75b24277a994bc72a3871e170726310a2b04838687868f26114e65f44560d7d0bb183091611f218654234b9743ce5a797e7980a7c8382384369c84820c7f4a4a70657a2507f08e0892116bfd2c88629c2432c0a007d2117984c7797314ca682523313c56ee0105cb84bc7fb3606b8ba41da057c45bdb8e0804c77074eb62775828d4fc6c53c552f462a043bf34a81b132e8e23b59177652843e091a2c1ff816e3eb4b44fb7e524061341b81c5428d6c3b88edf407706c876cb7bab88679f3140f64b32359e19f85b424cdc4966467ac21406c175728ef03658ae30d86842e4de442224a3370d28ad1906418687e49681cd51337a500cfa0ebb912b275eae3bcac4a2bcfc19db0045ecc943fee485651a11fcbdc6be0e407f3a3546151c00fb83b0b7b2cee3226f384cade721e1aa8948be20e908805ccc258fec3002627c4faa79abcbbc51c4193d1ac8060849b5b01cc042425422a59272a7308b144d6913121674331726defc716074ca9323b3bcf235523d10c52e11fe7d8aa1ed564713c468c780b57d434fb29c965a39b226ac665a88d2af15193b54c3019bae874a2a7e8691f2a955386812d4c8b79022f53bc23cd3387396a54ae2a8c816016d5d911b9075c51bca07a383c4339941bc62e7e042a29709836ea7adad9adaf735cd0fa65dfcb96e08c1399760f415467051352c7687096a65305c096f8ecbcf3e86821d4276bf6b3452378025c98dd1b573ee9c77de54130e7e70f8cc6955f2fc660709d41a1d069351050e2884c0242315b08404248b5bbf67a8b8eeb5f1a143363ab1e65b921c4037a1ae5bc83b6ceb9c1435e44c02ed09a13034fda71c5c49934b88a70700b2c30f0cc5b4c45c349a498b83e90f0bb5f52926b273ca22c4354383895f75c5ad290aae692de312f7ddb4cb9441303460953868283216ce8847e7f9408ba4a3084e693a621bb31e24cf7013fa64a62abd60384fbc3e3b05882955180e28730281824b6b7e567931bcbad5c5b8077461c47a3be78ac5cecd5718313a7235299f018b67533488a42afad661d4edab441e07ad4ab6d999a98de55293f734192cb27e8681aa3463544b1200599880114517bf96c346c09599a173f36b6cd3bb01d362b3079a3821017a796cf6325744010b3a198713c1554263a4000151119236473c84fcd0983d77074e7ea43834b218dac268b2bca3cfb765144c32bb04bcad601dd0b22254a7a15d78ff3d041d97363828763b5075817fa9441fb1b8e786d7d97016235a048a04d3b226c79b148dcd01ac4f3066ec3b66f12469330b5d504719ff316da516fc1457a6af22ae18802a806754db541f30c3873aa86ea7301dc90c71805194fa6bc9fe85aab4cc8f4691c2cd51c2db56ba4268ee2d653c7c911eac531e4bba1b17261300b0a92d2323d34840afc93a39cc828259866061e44f9306bb50cec27b897d26c8020272e15c76646cc11fb3ed4945c7366ae57ec059119946bd281257c71cf8bc89fd61912f71a49c220eae6274b468d3cfbbc4df9ced04b2540c73633169c7337033a3ab64281b1f2349602f0486919bd0f6cbf2d2c63e26341ed2ca420796c9d3694fb985480a98d53cb2a48d429160a3223b174438030c97bb543316d666aa6abaa7422d4b23da58bcea128766565ae3c0c2ae221d8b494322a4288b9ceab52c0fcf898ff5ab7eaf64f343a7ec56c74566192b3629d7356b8626b7dcfba0064c92d7c540536da25e2c88953464c04d20358741773dac8eef63590da2e225338a616745902a889679288f87e373236fad228b8b90060c2b99ea685c7472b824527d4689aff82391f91c20a726d6ce17a7c131a1615bd069a279fcc0422454ed954ba23e99b87269c338a5473047513d9cb2b1814dfd02dfcf9c98f087dd367869814bb8458838cec23a5845fd978254861941a1745cacca33be962ecdb6029236b2a4cb5745249bf153283f41a93d8095c7c9ceb4c22c06a92b1079c3378612290757c41684831219f6a7d2c5b13e2492dc3663473c10028032733fc8c0776a49fa801e2883798e4bda1a78c665ca5f659aaf0e193c4823a3f0442a2998775c0101f59b14aa94190a31ff37963ebfc2673bb7e5483b2fe0baa2faa67e245c35e75c0c95b1fdca88037b51b35263c0955a8b43550bed51b0903b3965231602301afa063cc471a3543b9ab536ce43c410849106c7007fb31041a3aa7dfd2accd89237e938e3845cbd3a592603754e542ae07655357c3a70936cbaaab650472a466865cd7b3629b8aaec0f037beac374ebb2b803ba82eb788e7627dab5994f378a69df49ee46cc18cf71be8e80b4703492e0c015dc52836952e9cba1eedd6a661106c8a583084e14ba8263248e7a545ba72ce5525d2d4c93fe360cc0258d3ec4280b04346947c8bdb825ce499e5e68c6078cee6a90c7c9bb250c69313329808f43dea88143ed2cebc654e36bf91bc55be2f514df8035afd57f2d0d886ddf9a172f83f1d852e4b365c81b86f82b7fa097bf8700d7f2bd44818495ff114800129fddd1c4f4239152a207a60bccdc01a900b0517dbbdb79a8a8c9415f0925ed2fbbc8e184a572dd4ff0af0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658207a60bccdc01a900b0517dbbdb79a8a8c9415f0925ed2fbbc8e184a572dd4ff0a071b000001a4ca4de60f584009cae98eb6a24e31ba5c7f09c1d79ce995a7a31f3c65d68db31747eb702de047ecd1964f446f336adda90518b941238a0291461346f3474b8b946cad8957f609020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040407505c10eed367fc6ce0cbe0b03bee8571354ea7a1ff92ce7db119126186312d88131754c78731aeb348ee3f72f51dde5e08349d9ab41de009a74de7bdf1749090040406b5e8a93305a81b7589471742c5c32ab1d790dbcbb555105137d169418bb9546cd9d0785db4c7b7edb8ca3a52f676208710c117c4e7d00fd5e76faa7b1be1708', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x5eae8f1b13fa7c4304a55554e239393a12e32017aefddec3a29e00bbc208fd7f', '\x000100050001004e44c06bba7487bb9ab072060a656e061a8b803262cc8c8089d2023618604bc00042e3ba18d4c37858391b3596fc118731b6160457760a830248fc3c3319a10308bd1599b5a5799d3dfc28146ab2ebf69890558d8ea07b9ec1045d3b9288d4235bc2ba74b71d0c69520b991f31ec8e9e23422cb1b1a7b4a7a4a47a96ec19867551569725e699574ea13b82d571d6e257ebf2ce9f0701950bba18dc8265fac4438a00efbb5d5431bddf5037e3a20abd12bec6ac8beb3757ba81b1e0109ef19883239c4a39f2279092b6fda09183b1abe991b046d60d5ef289e13103ef1aadf0772a4e2133d6203b5ba48447e9a4b9730c5e7cb3d3c0a6ac0b1d2f5914c9a67999ab6223e377bd782517c0ba7d593e16770ec1a8a0d50b6362ec48a5f75c2fbc974c48007357954d7c082bf1500fd6a399e81e9324cc1de8c877fc244df2c257d21c5e533fc997a095b497cc55913548a743e99b72e382621646c3a9a7c2d112b5c46fbda69dc5b4216a04a257d33a254c5db424201ad0a9576817280677215ac96177ccd023368ee1c8c2334385f21feb970f942ab59eab06e812158385646efb8dc136ba707c0e94063e21028b76f29738fc99b09044c88895c0057b171c2357ba7a7647b7d6cbacc5f848b93091a51b4f53c80605d58948729343a588fb852b2d64b374f539acc76d33c2b58c355606e247af5c094510b44f587c35b54a01690bbee350ba159813f66f11948f10914353a398444b1a9dbc73287a381ec1c463b76931225baf0782fa494a48e34ff5e0b87f730dc862b234c9989e594d47eb607708d015388be4f9985980bd8ab376e45abbb235b926e0412b275e93076432b356270bc83e43a97f3a9653a61ca0e98176f15dc6b921e7f75edd74bf724089fbd261ee48275a22714499a62454b4f0787590878d03c4992b91927ceb3ba82ba47ec17d66d53cf4e84732fb1f94b2c49deba7e9b268087680d7505f6801259b9233c5870c70dc9991f6618a493bf96952cb048cf63a6b2e2287b27c2934ca5434726276b1b10cb597bb1ca6d8eba47e4ca36c30c64d0c73d317527a4c0885a45f088674c0d676cff417070298875bb4b4e290542c3c439a9a04527d7186b69878bd0eb908bb0b4d1f073335c3cb13033e18698739a316d5a80997814b67867dc7a054db5c8607f288ed9a7a6fa63ebc18b403430e8c034a6f59bd72297bff20b0b394c54c8c5b7f7b65fc2b0dda0c856fc4c88bf5b2f3987fb7a42a9b618ba6f08b300bafc93ba7874b0ad4dcc5d7e5be0b362114c2583e63c6dc6116c15c07ae60b5c25721b7c5bbc70081fd56a5eaab073f13b8806216d51169b23c08aae835468830868838ed18a5f865c064441577668fb699a6d8341bd4027dbbaaceb15013564bac90886617c60b525592d35212ea1530adc952734a0e11d71d5b527a84a6bd4c8117e7868548833fc6a202d1d53aa0213274f16dafc9766a1aa2e491a3b06199d102664800a2c6f55bf034504df52540899bfca02d8c727ff5b9104a858c06c2217b60bc66145d8df35d90e4af81b08b1611178e65b85286383d997532a83f48e6c6abc41115e20b9d6b7a6fe7794ab72706d22ecc2c2a511cb76b149da45a79c5dacee96e3019a6bb79282b9b3e1e2dd03a52a52b054bc0d9979745638442d34cb34988145ca13889c7f0e4c08ca1cd315faf99a33f51e8f979e7b16b62485e44c065f556c5420bf9c31be6b54fcf935d0aa6864c9987fa6aa0ff3b0b245256a4714756ac1e885129984221d7b13f2ae48aaee1240d963161b572276bbae84c537ad2930e352da4d7949dd58ce052c415123a81b62ed83c419d42c9890668cf7c7424653eda9470f7c37c9d251f0142485e910e6f3742938824546c05988ca57095b10fc083f9499ebd5468d3e67578d8494de7507fbb373732b50010cbc77b6bd867b1177636c0555817d5c20078b7fc0ac02144862244406c8a8398822e547358ae5228ba32a54987064f674d8bab2be9b33dbe64280eea0d180885203a4ef0fc8ef17cb06ab192e343806fc39594f2850e6681b994740393030f254caf31c074a7824510a5d2dbcd759c018006bb4d2b9f1b646c13620757544ae2acc6a28c4eabd89a76c38b52da349ae3835f4818b2f11c4cb327d68125e2e70fad35ba62bc6403d27fca065577388ef41843b2a010a2813a1705796f14a6f5f2aef459a804461c83dc25c37a9b32b2ae72567ab2738d9f68a408a9a8a237ba125c999ee5482750b9382bc6cb8319e15bbb4cd48380749314b03c633b1524256bc30b965a80c04ff3cabb833bbcf57559a6bd8d58515ea6a3d6472fdf2a654d9c5c18329a18617a91dcb90fba52e54a6f56202768346ca201b8dd4c8ce0a297c3f821e51b1bdddab4af0b90d36658edd13b2c9b58a3975c51bcbf10778c5253915a576137143e2dda4792a27bf27736e51c92e42c3cdc2cb894f28703fc7bbde89d4b715ffd68236945281d6083a6f99ef8f3796ec6cff43a5cdf019e95061fb97662e0e4c32a31c6e99c634dbca23b769dfa7422a2891835c328c6dc0ec4470346b87458dba77c862af0e1c289c78e3b8257ae1672afa7aee7e6b7ba897391ca5b1aa5a3ed795f2a9080325c407a63a641d9487143272884c2a8e38cc09c6dd92aaefec53d0dabc2caa13ae5076011186a65a43a377ab1c75b8a5cf81f4bb2a58605616ed402908327a6019c84e3ab8b17015e5216c36309e93c6ba816853ef40cf330693c017b328a107bf75ca1385b13e6271fa2beef49015f362c83b41799820264651a1dfc5f7828c72fc6a402b6526e69bd5900060507ca6cf597d75a9d3555234e3013df227549c57a3d60761116a332672375d59e82052748e25435774a0e309e6e4ba25c10beac59469a4196246c5415b6cf43d5c05cab5bf46375d5a81c22a394ab2550361abd74bcb9b9e1805ed24fcbf58a6584a89e306548a50433a99d3c44575e013b1d8ac059938a93f87e2dc0b6bed501473cad35684bf4911c74a4753f7254f63b785f35788ac1cd1a7209ea8c052208b21713c67b10352af09d3dab303e4c6575405a6d50893aec59cc0c26e12a83cd87bd86a2c84040c704e5a55fa36717ac1527e294aca80264cb048f84a237cb15b6432a68f6345a3c9433544612f75d33d22ce4f228b28485abf351d95ba66805187446492691373aa85ed5b970a66bc3474c4e816275c8f009e6a818d9948a2266596e35bb2f899280945ee5f45c2ee9c2506a02e3855ed977a56c8b310931c561bb0f9bb5a8fbc985a30c8d2f436394079e42291a24841c447113c2852fdd50cfe080406669b093f65ff4798c8894c4ae9c19c724f736e2d52aed5eb267f776b33bfa0926e28f09eafdf65fba1f7c29fa04a9c54ad61d8255c9efe2d35efe2e84cc8c6ee6ccd0f1a4fee4243d20a607e72abc8f6bdc08d7cfc9e0674270820151bedb28836eda30c96b8b8566c4f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a607e72abc8f6bdc08d7cfc9e0674270820151bedb28836eda30c96b8b8566c4071b000001a4ca4de60f58400028616df299d79be6fadad11fd5bcda4449bcf29d2b575e163bbda1063507627fdb806d5d98b007e63ac1d35db083a355a99535f4f593b35d3b07bcce810e03020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e2fb68d7b5f712902250d41213d9f0ef56fab6480fcb8380e5691e4f30ff15906005350e4207189605ccd81c92cb841948f33d3c48613c1336b867ddb472680600404052e4e2e2e932ed558f66e5e8bab4ef6ef644eca1e0862dc471295408b5c99004cc02f4e677a00a8c475a8fd080d12a19eaf9153eb960d011080b3c6482cdf20c', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x64e351cb49eded07014db8244e22bbc72cbdb515ac78c969d0c219f32c68b145', '\x000100050001004e44c065b80fca331943176fdcd4915c8330dec664b8a6acb6549bd9fcc6a8226bf2b050d3f420946b629eb327d1d6b6415529783906d4234637559775aa5a2f0286acf841c5a9c0ff48b706f0a0a10cbfb68563b3d69140c56e8a51bb77c74fb93b3e8d509d1006beb4768cf931ba91988b33260263344f82836a5141a1e5c41f5d79469a44636a968a25b6409cd74ae761495da81e6d4544196b2763290cffb50a2e92a37005cdb228b04554b677a501a242443c0653e8d32846481579a44796cb35e089398549756345407b2b40ee7489ca369ef0225b17f2450b9b6984183327ec4262936f11e6756c0417139303af7bc097488b75ca7f12d89de8a71068143f86b4c11964c6a2294908e03199cabd893a9b759194473a5024705fa86a4a93887225c34d9b809cfe3ab66a3cb2cbf71a3897c62d2a610e73abbcc313a80b41687766ad21612a060b7fd357677169a3eca723b3783676a14f0729407b2f0fa9511eecb1d316c419dc001214aa359c46fba13c171a5f80c9c296f37f0681bd87d49300339267c244474693cfa3ac9875623a20035ba0a4272bc4dc9068ed66a811e133c794c44176cbb41b97db7a5f108b7dc947107842b902f9ac37043b7cc25ee89b135aba8ab7f47b269b81a3d071ce1c1bdf4598d69a6d2484ce8c15ae5e57bcd0fb315cd0335728416d958c183b426e551765c599efe46b202b8c76f0205bdbb397c466a5d899a1c4b3cd177d90da5491ba9e84d528f7c9b4c7367854e009dcd1c75b99bc0ce2b0b2a130c8b0c7a5f567d168bb80f6984390ca14b1b5914c657b4bb4ff47b0afc195424bc5423866c4f488e6eca873297623e84bcab98a9a25753ba26e2d7ab41935929d9bb4ac8a57bef5c42d513630b6986fdb29306453d0ea46a145837b587952db83c4402bbba5a336d909d736b037b0bb06c073403995ac378081e6998c2094b076ca54c738182aa03be615a3073aec0bc2b1fa481b1a0ccb964a292b7f0e17bccb82ca19d76599246345464f2415880a26751209b7e03a1a86c18bd6ca66c046bc61d545d569c33af4b7d6c78275b08e850520d914b8016b053f22548103435077b102d5b24aec613eeba6da2602dfc55559a528d1d651c57c5a919072dbc71cb2bb33a2709ddacb0fd71725036a3f8ec9acd2291e7d13578a5b4a88000391302b96802f4aca89b7710cb506878c668157978999a962c9ab49fea6ac6920b9565a045f8c3b4b58a73c135ec3d7b712182155e7c4c0305f3fe96b81d39fb7849b01c28e5112814d8997ed8763c4a84e2447a1774b4298687cc4f37f864a16a20508b998499e7363c2321f1a31b399bb4fc38420c0853b49bc6881674f6b8ab7f93aa30b697fde02130ebb198995b143478e5e81868ac417e14aca2b745c5cdc5e1e2b2e3d5c3558bb2ca0e029b9432fc1938c812795139672f488456fac9482424372d297526b01b5477ba55025d059bf64d5237801329d047e6cb10574649d58bcb71cc07c3b9586e9e893fba4a27c237e557b3debd55864f511edf8c7d91b3e7ec3c0b3c8be71e02b2b52bb27354ee8b8041b2bc5e42c7c38e6b034315e3d504053531b1bf5288adaa5f4a6082bb661bf1954fd9b4d246ca0d345828e79e4649269ddd0d968556178aae1c2729e9a0b26e9f5769734eb47eb3b535aee7479e4813d8dc7e23d74e2ae74db47e9f5de4da577c0d0363444c0db003c9d946dd3ea19370913b5b25143a9b816bb952878c16955314ad4c656a76585dbc16b896e144869ae6a79a7fb3ec7eb45f4c53230c5a85f3382ac4263d74140cd7c116cdc8da6539700a9ab5663016ff4cba7244230093aa0e378b4f38d85987eeef28af2644607f06874e31440e2955886546d7506c3d82f96b64ce8e073f5c5570db44352710aed5ab976d07d61f44c765c77057b29ee8211c44a8fee38a14431cd8a3aa84e991e6e967f804578afc0b338b823a3e89e93e30e4c85a6cb1035a7ab06e390c78d56409d0bc890905cd9e27d5db03a5af249c0568a70d5c933b81c97fa0674aca88dc0caf4cba869241d22067d39021d0729618326801188cb9d413765346d3c1c7f3f35455e595efd514cffa75fa9fcac0d82c8c2306ee89755ab0c6cc519869dd12112d4794f269219a6778143a605c48faa3256cdf71bf26a6898832647cac98aba6a5b403c82fc9613159a31572603a2b883c9c6d328ce8a864a36f38dc5e494a7f79a89f33a273bcbb7e79516e505fe401c1f00745c47792cb841c1da9c23fc50cca8007e31bb380a760bd9be9880c75c071719a6a475e335a7c21ca5a49922b07cf0304370050b9b243e7d50159155c1e6eb5f663c90db5a3f21c017415567084970d159a67e369ffd826648c88f1f059832ecc893c31442644af503cc9740b0e946094d4a07dae85b080326773652748b9975b4c8e6300b33c515c26227b0d75a28cb3f942a2e0615bbfaf98ed8f02b0a98c7f366aaf8f68a8b0b5bc82a4cebc76ce281ca8c7aa67555be47195bf2648c6c22a0a0624abfdc44a2e56e96e55d8df5afd6dabdae5431004d51974ba465da7f2942a261562915ec917e6b6234c36d26d05f784778953225c7dc4104c44823899d79855d21bc2a53485539806f3ce2bbb69657e8d67898e4a07e698d7fc25f35084be24608cc3b059aba3e449b613e5a299b977746b06de6f004c7d9c6b75010ab7a9c9e16828288401c796a64dc116f460dbd2a9c9d217442f8b53ca9a73107126db930105023323c9a08a21498744272178fbbc82cce003ec74a7c6d60a7aa60416e024062f1af1e2a29d4d87efc2945e0ea75579006a04983a9d6741c36c9797bb63f19bc98a89a21ebc3de45c3ed262530b26dcf540e18f0bb20f5976fc32055c2b4b94c13d66968931104e3d8857e4097ffca3a7687453d457171388604202bf7b6469e725c537bc21f9b9051f895fb4171a671bea6499542a7324c88336f184618a614a9daaaf3e06a045377aed537d811927ca8c729a5cea0daa27cb70e58482dc22075fda209e2929d74dc4511f92e70a6c58a459816fa27d3c8a574d898eec5b0643a25e9b7bb7a11096f39606634464f088d8347bedacb728954ad13684666e856cf446fe1209834106980ab89281a31e83ba8228499fa18c04feb3e510c141fe2c48e8cac21c7bf91e9b222626b050aa45617bee1e73a5388aa2a0697ce2c2d13673859e49632a46882f2a6b05709f6f08a6bc932a4ebc5ec84cba1029837832c8fb248169309333cc9c8061c21d35eced6b1fbf14cdd27248a7c52eb830ded1abcc3b71a66376d10f4cbcde332362b4bcb44367ef4630a8017b914939854fc2edb5df8f0afb26b0ae2c790ee9da1881ce1d6ebaffcacd691589bfe7213893b145a88b37411932ce6099e8c280d181e355231536f4c6dbfd0b9c1174620d90f78415bb5edf5eed82241033ec0a7820b8c21fdd7440019b6e8099f3bd168f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820d90f78415bb5edf5eed82241033ec0a7820b8c21fdd7440019b6e8099f3bd168071b000001a4ca4de60f5840901f4dbffdb9e85b564d369754514edc067f9b85641c5ba9bb18566faa336b2bc251faa57dc516917f4695685ed27fa67a46c3248731462cd56017b4e1fb8d00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e98d145c6eeddc1b258bcfdc6120111af549965fada5fd9ca7be5c56f794670651be5c0b7b10d1b583ab9fca06a8c3afb1d18b229b9b35e2a9fda42d55b213000040407e073d00340920daf8599398fb1144b10c414e87c866930b16b75ff63836849c808ddfa88fda34c8c6295f64801229912d13a40eccc909e714f2e430432ad102', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x6569958b9002f54f42ee06f8cbae108238baa87b1208b30348162d89488ed5d6', '\x000100050001004e44c0f4d31d30c467b9554875ab46749307f8f03a031c7b8c859d16a417cc47c987b2cbc441a8bb075418a10128090cf8d990a1e1c57f83bb77098dec137832a6b7a975215cb952f1a5aab0d0a74fb63dd2b6194763bb91a47befc1653ba6020e6562ec48ab5c0547681a5cc9dbaee9a9a870ab48f6bc9d6557ab6f3b52f5b008f1700de5371ec64aafe967c49182b95c1425c2c578c25729c1281b96195ba5bc4b8c027066d93a73cb433a25810f3227281184ecd8c62e5c1086879f81c7a1e9353e6aaab1dc6c5d62d57e3e51aa5ec25cb3816ed15a2c10b1365d2c06cd20a0c75072ad06cd229aa80cd3984c3c55467785d5bc61cd40402a31176abb0ea769240c2994c7f16ea74ab429e40df898879b47570392081029973bf196232b79118b26ade67b138c3a2e17110fe632913256ec291104c376ca5c3e07026ae983cfced8184494c379683d65d8a486307e922c3a5d01b09df286b3587367a61bd3ca79bd9a165d21635af69789078843354c05e3c5f568a3c0e7c1017861e385294a27a3134b97485c377ef9c85ed5b44fd580ff3a3bf03509b39a330e52b2e5d967e7e61c4f597348bc39c466551c0427fc3785f91a93273973f42a68b69453dabc796924a256b358d40851836c3787250ba2aa6f6993466df102d62212abba9ae2594d4d193906e921bf63bfbc9c3ce24a8b4ec3849399b36b7888acac47d1a104ef24ad7c154e74ec62928556ea519bc424a38fba0ef807c4c029c15540140e9275b77357124169994b035e4460169b8d79f9a5272b5a8f6cc497abbb9c2a6e0e0a05a6019e5ea6635431277df3a71c9315c5ccbbd14050ed35c75e9373706c984d592dde322af6039c872442ef453f39b149920cc8eb36c464737cf5d6c5eb2a1b26ca6d2bc438ab18497de90a94a16aec47c79951640eeb79f109ae92c02c9090ccc6e87359bc52dfa8aff2802dd1e1881977b6fe7336a0849d057197b3a485ea759d28123ae08c7980c6a6f3793041eab29df4086121cdb03bb65a477d80358e490670d2eb90fbe889add0217a81cf2bc97b9149606dc9a76b69a6e362485ff90d283cb457670fbbd42b1d3990226038c31c8a436623d7499b6775638d94264f10a71f2793710c1c77924aa85197f8085f20759f6bb7253659ad5eb5580ce50373883566034ce7d36e55b8205e610e0689167c754d4dc68f4331b37413a276a8981ba53d804cadb32036507a2ba96c77aa1c98ba72a313e81bb9cc067c01857415cfb55c242138b276325c06d5c052b515b5b675c5f5326718cd14e1be41d40ca9660788cb773d315d4cc72631423270b08ef84caf31cc4e68a9b8c300350ee32ba3725bd3483a390c56e17aac42e96a764049eaa866675635dd693911b191402b04bd4327a8ba5bcf440062d55e99f9876d8c0afec755b4f75dcb00a47a506f616164359897b1b91996833b2bac6d91c9b2205a0429eb751fc281552383f645bf01dc67dc96c220f291333acf7830b848d24fcfc774102161b2a89b13022cfe614cfa572bf3aac2b46b6f39346682950caadc5f524080a1ac541c863f09bacbdfe621ef0a56edbc085c60afddc0b770bc8ee9a924b0933432a27ca7cc1111e1647c7ad511dbe9936380fbf765b96b0582521f429d98579a24165429a32f1d126e9a7475bd35131284b40fda5c37f5d2f5517febb5a47a22f2c089139abe82697144c0c056a30ef484149913724996fb573c25067eed563d4b6b078b6195ba756b5db17047f47505650579e0a0b266ba683664f95586f3b58657547a81369c9efbaa42614998c4cef9b8a2d10c586447b6fc0c3b85e2310d49231438a26c06775e81a9e45c218ff99f6c3c2e4c36c3f4576154c53744787b702abd76833f3ff45771d427fe08b8c26cba4fc73c3ae353e3a2337dfb859b287a70498b40e09604718a93d32d83cc40a8819d13fc73818231cc0612554c17f19cc4ca15bceee474df022f15053d31d93c46a28b593332139322773b113f3801686b2cf80a10530b9734a94e08319e37197bbb74577366113084673b2c37a9a28991e9aeb7ab5c75ba69a372b2eef4537811c43ce0a9e53a44a2933a37f7079a1a7dae774ad91094bee93b8e323304e3292f19574d41c2d83ca4355c44647682d0628b5031317100ce40d04e98c8700c709192cb8fb9d333d33669ae554390312ae6300ed1028432914b7884ae0da89b4cf22e4b716da46a7273b7398ee385013a5f2a0a6acc0747a2f89723c2b917d728c769373924888cd5736bf1669c88a75eb285b6f099db9837c23b1e368285859c670eea0b9ea34dd744a46c4bbe6be5039d1536f8b18bd50278afba4e1e675ed1285e3b707a99108b89322a0e102f3cf312724c32a79312c8bab73dd1323db7479b3c7360443d1c295f85cb2b2092765fc039df06a0ce863fdf7b7ab3989dfbc9ba43e559ba8872081bc25e641846054bf5e702546a79afc638c40283533a6b047442c8b5a44407a95ba0c98ac914bba29fcf774b4a772f1d57c2d855a88c278946529c0ec97d01db37d51187937cb437677da2852441608e4ce01cb22b7c4fe89c4a6aac6e4bb89739a080627bf8526180dab69dfa3c82b82974ea34fe56937ee6598df21d8b2580b15b802e50c163944a5e400103016c798361f67739359bc8af9b0150f62c273c5cd6d9376053289ff38a70fc8ec5ab47638c37faa79126cc5fa4241708460ca35448ce542ad4811b36a38cbcd632b7746fefe53b6e221d5c8c9fc266713d93c304b4cb67674dbb19cf2ea9acb9e4b376a339468a798904b55a213a36f89065607c56266cd63b7b2c253d3a8c6135a8397877373d9ccc02c13a90b2aa7692c13eb3209870a185f3ad2d325375e2a3aa1bbd06ca4c543b14407189f6909d3aca01d4040de04c91a0f6afd0db323f16244c2a285c905341941b369b66981492a61249f1a05dfd4692514a8586e04c7ce6385602b71870cb90a18361b4042df564658b1bcf9c619b6874bc9926772905ee1a28e885af9ae665047c2a8009237b462ecd709f95ba1cacca99e3a7337e761b3f3c580e3821cec0b1d7157db77928d7f33790554b68418104813fe6b757f912c66cd03626359c68a4c222472f6b6acfcd39bb4f2239aab0bd98fab87a7016e7a4ca0c40babed55d0b14ad681c25bc44ac30494feda727e5cc3f9a3392d6d71c362105e5f707f6b6c7c4f693cb31965783008e0aa6fda143ea557a0af9363a34022ff58fa8a4aa62d572bfea0557143e90585d9250c50c656e62f0c596a70d03cc787c69cf15588808f19ad6250c9e361b7edc4afb419a8f06b28d631848b6220a922c8e468919e728cbf48e9b883426bcfd2a0744320588d115205d017bbeeea395f3e4e98cf42e48ba49ead16ec6181ef06d0de88f81200c1e651ce95f7a94734a5920e03f78068f3ec4c9ad0b25a3c6836d3b66f3a1f05193fa59cc675ed9ed0e0f5ff0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820e03f78068f3ec4c9ad0b25a3c6836d3b66f3a1f05193fa59cc675ed9ed0e0f5f071b000001a4ca4de60f5840a4c36a79d687ceb55e9dfe0ce0c4ca1126cdef136e965edeabbe6fd2a7ee4a36d2a43146deac15210fce12636530c69976c4de56b9929d2bc85072d9795e4d05020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040505fff6bb6e4f0585c2f98b590ca565326ede64d1f8df34914e090d3358604fee232dc9ac1e41c2b5ec033b955f2ed7fccb1983cf14eab7d362203bfaa3daa0f004040c3cad133177c5630d402d0d28c77f9203636ce5c1c5be81c2ac80579f3bab191a876b27b44f32550da2f0ef8e58e3617e2ab9afb3ac87309e929c6b525eb0e01', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x6836571b6eba7f88bede08b78257d89c622080907b7e7c29b1754ff6ea7bff26', '\x000100050001004e44c04101114321105863cd2002738cc32299f67c9de7515e569fb595b9ec3490dc1a266e9a50a0bb66cd790e0c230456e21618b9345c45be39d630886732046b07fad1b3e6c4640b661fdb19cf69a463c2eb778ad61262a9398fd83685b473a9a84d8fcc82d2a06464a257304962e6cc7526650b10c06f7f0b68e4c007805b2f2569832c4ca038f34580aa0f990ba01ebb62bd447a1c9a30b7830b7ae41935a21472184215906222082a06a55690d5ba8ee3bbe57a17ce32105c517d35e02d177baca113acb18a3767932f8b18048b85b7be1221a4f75ba6a117f0348abea60d606c49cd8932bdb4397b46a8f306a386b764e908381585a65ef745666b86a6d843221acfc23825888407d4978462924d40a609ceeb19d9acaa3f81016e97ab2f9688871546bd2034392283de2c3b646b0b1e53b3f5a0b8b51252d64cc606f31006830994e87fec05d0c834588e004ff4306609d8072213bf02788f31568e4d6038683a43e5ebb2855aacc91528ac901cdb7864fcbb2099f40b9015bb9786a21a826955531159f07110231ba3dc50c83cccb139c9e2580a09bbc40b8a6f7a283cf9fb8966259c183202d1113092569489e9a7d2f3a3562ac37c3128ce3cce33ba2a32709384d08cdaa61e09406300619a1f01078d678d368c661e0b5bfa08154acc0dd383be18b26a8d01668253356f67b5ba611c4351a62ce6bf0a2b639912357de23e90e3a80750b8ba220b32e5a3b1338410fccfa9340014233b182c98d9aa613205ba0ab60d8e386ba0abb986a3c68dd905047548c393bfa71ab525f31076a421cb775db8ba5c8cb1101df55d10779838730b8da6b18b2b12b275b334b663c496c612d7c98904af6e1072086314e467ad1a319a1a25a7b64689ec9cb0779a548ae096181697498c8aff77150b095869d70e09912d31047046e5817943cae99b437f0a27780ab7939b485859567fb457af6728151a297ef70f743953ef25b07dd8560028b72f0383a5cc275dc023a38c0689844f25b00803dc7ea44b7de7d90ba719488c57064b303ccdc40f8f1cca8255b41f126f0596c41ecca001e318a95a8567fb9456476aee044368a3c664ea0e5cd38b08531d9f26230c31aeeb315f48445a5d6914f7fbc07ec8aa8d678dc91accb523968696975b232f5099bd88809f24b829d578c7d003a817a428bc26693b93bc6ca4172741113e0533c362c658338baf95628e4863f329062fbb083e143fc0a63fa70a901366685b3003eca21da941c2c2830652355a6ab1ae8c143691116aa136af60d76d649a25d3f8b9c2e5cde4256bf71cbe6b0a8b890ccfc8fc82dd98951e077786044a5bfa6a911c45f1847d1505aa68640e885a8b7e96937eb1bc42c4480f16580e21c280613a73558dc4f0bfd517a394a30b2854792bd53e5f17bafcfb9700c0a24160bddb77a2c1ec56d40600b9670d7adcc74c15290d15c63f405423c48bac994b2c9b652e620498145461f139b2645af4faae6775aea7ec1810483d1a2ca9f1b15bc97721d3d980d1d564f66301d89a77c3d23b33167039674598155de18a74cf532cc4c093c7c11cd392b255653467db2e8b8554099a6480b680362171c9f74274c6aec5c9bfad6476103ba98368505a8d1d7237f543d9a142f57e39736ac5f634b8392ade84124c0ff75b5d53d8ac05a16131f7f372ea116838c40e7f0019c381609c9820f947505a44c0e53a5922666f947cc268bb90a992024a1c266d2501d3eb054ab7a5a89a65dbf3451e70900c6c4b1dc2cbb3822460d15453ac1c0be16bdb144f9182359e20243210301b8704e7b1cb4a0728ee1bc3ede02a61bb5aecc614fbf251f39aa0cd87b38eaa0259050876ea0e55d725d9465485c759c33990a528b9edc89fea210244c01f29148150527a840c7dbb73b2bc70cf22582a52507f75db837779be685346395288aa190c078516fe534507d172ee9a31cef8732d9b4f569604389859179222d134c11314c79d6b621690067cb19c802c625f88676fd52ad940348ae9afe8503300193dc4994b0d51c8080095938b7cf5059dc254b5faab9b03c50260c5510daa6f21419693e7bb02856573aa87f064b0f517bcdc563f9050c3d709b94dd3bd19e35167cc62473283562cc22f131b9fa05ab25a31937573a4784f41fc7cac867cf502578b70685827206da44041ab15a0491b33c81157205cf1399b464a50edd1a024108d9988733f91078dc0a9c1917fc3e8b02801609f7a3586d013606c604f341b3cf476dbd696c7240e5fe36338a86377869716e2b4dbe8624b466343c3bf96c6ca30fab48cd260d0db994f725cb2ea3636835a6c5c0330f173b5c97d0c64969b163702f0438bbcc855ebc0b45cc1e40239aecbb2aa268d808217a72602ff680108fac0693439bf55505ae1b75aa20918b680dcccc34c365035e6c67bd5b404696fe8093b3a16a75ed03bc1f29f2e61a04ad41b8e4a0f8490210457acbdf3b4f6627d86e270a65361a2c694519843eea69788b2ce32b67940235d412764d4c8435db247f81223c73997742a2b898519dab59e8880ac2aeba14c9a09a940cabf8b2d00a30ade7b06cfe35a0d4a08d9f737fcd00270a1312fe4cb9ac348cbb79f696aa10f68594602b863728805cc0ceb1122d0a4b69be2532f2a848c815414e1bd82407fe1348642e1745a8b040c3666eca403e7f96d2373a9447144aa1982c8ab7d3f321dbd938099231af990153839872366c22eb371c2b56c79260d67d736546b5794135ea69c679d169076e2ab99e7c365b3ad242336990733a76cc194068a29475ab26b4b8b15603b5cb4888a7f11b287ceb004ea436bb81c5e47288ce009a605ba5bda3104edd1653753b209e9773a81be551232deb941310b8e59a2a09cd85b0e770e370525b3466911a01f3f48ac331aa52ea339a763974256b264e8c339b211b2d953fa457d5cf1c24d555fc013c06cd583290c718cf1911f22a3c9b43b10ec0b276b60ae0c7e595396b58b8ccbfacc5364ce82d96f78b305a6867ec6b613a5d79c19ab2d79a56e33e74b7a7a06fb7392a5a799dff74a23e82f77c9481d4792f5a79aef1b3f8ab443b4e32ebaa67e30a02eb45b4b6fe75038fb3c70187b26f83c85f7af7621c6ebd4beabd8389cb786c4b75be0d154e6b32c43acab9c85aa29623a8d16cfd4961668ab3176d1ab7f7a3c71a9959f406a4cdb8fe1756dfed18acd6959562ca2799274bffa9f25f78550d36a42616aaf522c0921751d414a7644ccab97cbcc0c0a5aa000c27c3ab4a3095aaa2cbe257456673daab5642a2052aab9a9bbb45f4f01ceedd32f2c5c4ef0f9c0af113962f86cb7fa08ee120ffabd9ecd28cb8660d459d344a8c8ace9cf78ee5fdbc65b552a31d405a0326116647566baa4cd1ab6b2d78840df88b89f14c6aee486eb5e98b11271c16c20f65ca67fa9e0b8dc79867bd37239b767b8efe5e4b4425c5e617a917ba3d86f99f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820f65ca67fa9e0b8dc79867bd37239b767b8efe5e4b4425c5e617a917ba3d86f99071b000001a4ca4de60f584032d2de2c5cef3ee095ed70198480b9b2261231250eadbc5787c7f77a9b9f90867a0bdfeae6a09d7220ccfcb83012bdfd036649e1e8445403182739611e4ea700020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404097e87fae870326430778ac140bc3aee9d2df2e6b28c49f29a345c50e73a7180fced4ee1db329ee9e81e517d8be88d6b7c748ee01a45e2244543f228799a4da010040407a971ed469efdbd3c04bcfafbea906d0b9c157ef1d043b6278801d8090d43f1b4e0bbe02e34c73989da9f583ba161f6aef3d7ebf7a9c590ad1c3318adb90f808', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x6c5ffcda739c203addbdee9cfcaca735e4a6a19b279f00445141a7ccccf5a327', '\x000100050001004e44c0087975ee9bccad2712893ab04dd899c8e986ae83c3c5d292036b1efea24152fb07d5ec27a044804608787ef492ebc86dd4689ef1289e683972972239aae52c8e61307eb456148560dcd5c53d8925baa833535528e5380fdf7ababd1824d1f64e19a6a954060dc1367ae3789e2e42806dd897bdd40a0279a3c37465ac3ca2331ac539fb14b5b4809d99ac53b027aa9654e15581ec50b9fd63a6e6e8794a8c3a67b06c649cb490b98d03078c865907d4377f1582486b706e7be3629bcc4c9362262a110b25ec3b539b3b8b05100da67f5b31839b62b28dd6625672c69fa0a8e79906baca36cb79b20c7298c6629853e8c53c44a316844eb5e21676f86ecc0813673484d13989eddb9e08a23fb9490678fb9a80d62316bcb567e06d9065658e169fc2b221f197618b694aaa1c1bc25865549b589279b31ab8acde62578389649a1c367729a46b603ba09948a15276136b7bb5ba4967c35ecbba751ad1437c8ac4e20caf589b639f83367c320621f9702c6c56ca633bfc212175c5baae2947a8b1338cd43f24e70aa34b4b8796b5b8ea31e4e06fb09482543314d88498739621c5266e354b0e0f7cb4bb5a00a141c769aa9ffd0b85b304a962fa6ac3514174d8b7dbf52a874819882a83fcf62e6551b581208b256063c3620aee196059b632a87857294984bf50914a36b61776b1cd22871a0bcf88f6078f039538433ec6437915fcb5bd98ca98dc5f91c078cc1b7a9a48521c31a85e2959c102cc00722c7f5a5f4efca83f5c41a7591677f42157249860026696c875b9e94786985ad95399c7417dd6f725ed86763600530d9ac8eb9967a2895c79e42153fa11055a5bf04cc5fea04c39867fbaa34b19a8411a34cb7b1a1d4046c09853220e5163f7704584c16824713701fb18df52a850a233563b73ca50bdaddc78e41a101920b8132c1d296289addac0f9a37e9a3989850059f635ad8a2c5ae9f35c49d4b08e6cb32ea83f058359f772ad7b25132188777a542670272f9cdc9f82a85237b0909c869854a9306a28a2da06bd0a185227805747334172776d7a0619b8831a27c2c26027351d01b11f49c7ba557ca1bc13968aa465231b7183133c72a30516b63f234c8029cd183a403b856127f07b8c428ad90a655f13326fdb3f51016e8e300f3e914a46b7368c68c167708251b13f59e119eec1bc9995c68ce19045cb8baa863170490bf28a2318ebcc8d93035195947b01026f7b5a04012ba4266670dc61657c15c972ae96f583e78c3d17327f0c241d6b340eb9800d5f4babc1cb0f9ce3a92cdc97460b9558883a263c79cb69318e3a9df191926007ac8dc48864a03b3423596f6370e906c2c73452470bc8bce04b6b70706a02341f8378e8c6560b5b7417d388dcc53d0c44458390bc9b6469473b9ca841279f3a58272a6023ea44c5018dc5a050fa09b7c0d9be7f243752b3538e7046c422044c36ab098792d8e56ac499cde9463b0de1b998652f72e6af07152920f3c260476436e825eaba0511a43942f85a11dbcdf2fbb58bdb7b9a4c0738fa818b7a91fee7065534bf4fd22e59a72f473206749733c44a44430122186c4c19e3bfe24539fc333b67a9b54c99ae52b397bbd5b1d983cb0608e192277d60bbf648ecf02d7bdb9d8cc95c2505bee4337cebcd8d27b4c00cd91836cf7013c0af2f0265846f16295f4d2bda6117bece950af8d7bb644b963544c02c2718ddf43816e3839981845d542cce89b69b61124558b305f5a702e0b50e9a76bde4382c8c5048241f2363707536bab0c5c43606b53d440ba9e5cb258b2301481e568636d42c835194b2bb995d88dc78dd0b8dfa8c2ea2fc0538aaa62117cd2e061885620edf86acd0c711161429ba9c867eb86692b3518d85136ae65d2968b7f9d19107124d6b4ca7d5862cd98a720d37c83184aa6ae3353a3c8cffb07e13bc6a1a41b4028b0e452c2880923adc355b7c5111ba0a7e8424b3e2049e083acf4b942a43c17ef5b072b3aa300b42a07da5cd2ac128ee2765edc28926f758681b3a164c8a5452a930c25bd80524efa88796277e619863bfe289f45b2e21938379aa77705a2ec5c34a7fa6651ab876c33a7729357cd10626777a0c7aaa3843390562b77b1849a0477bc30c582eff3c9d946b9341f56d46b5c6f5bc7f20f994bde4cf9b86913c6c560f13cd6baaa247f3a22f71832c1414808ba32947b7d42b790cf4649e305a0182589a7c00611378d30bae46c819d1023877f50679a26c9a90cbf88822726c6d258acaf17c4c8de2024d497937d1495b45a0ea93a1dcf79523853579f42dc8101b1b02837f445bbaf464973b7e8e245dcbb2cf63f848a9eb76381bc190a1321ff422b8112526d8ce16fcc9a281956e4075210c764f8766b9341f2ae0bdfa78365fda029051348932940ff236de34a53fb8cc775a90dfacb56752231551c5a1d4cb2d681e8b31b0b03c265f441cdbca3a6f834e3b274f8c427d57239a04a3aca29834393225c59bc8097c0fe512129040bf0ac29b12bc34c7f84d98f07fd656c967a09e7f8441ece12f76161b2285c87e101f911a8dc4d06b7f9ac50e559844601065aa8cf6603bec4c077e1bc038916c3d01c3b521b2ea8c0b3c8ab32e177e44b2cc4382522b8a48fc800c6db9a90935730f4926cac7ca4f280c17daa61d756da774b647684c293525331123b77c772c1a9cb293ba1e532aa1285343786761a66c7b5a00f20ac212db2ef2b438bcb30281dc372ffa792fb91f33dc9bfd0c904cd9a645bc94268643d086ab482926999737f9ac06470b468b746be635596fb508342b19d80852dc3851cfd22961e50530b6af92b94605550c0f0c46ac000d510772d8a54ec44bba93b1944cc9a831250e8d84c8c004a2f72c30ae7214d5219af8e26ce3b98bab56404bca2f507319b070076b7574a30c9ce9f16e7dfb5576591b5813462134c1eac80d8470797df18556f0acb1014ba88c66366a8f20592b6a321f0eeb71807c2a2b9b98514bad8ebc11c93c94a2fb2783f129356a01e0828272eb2ace670a736950418c7708526b1afb8c6e985c69413466977444d98b71a6a732741cb547745e5799dbdba753440af9d30d7f218b12378c9f63a3885783261038cddbbef05961a8a238b36615e581c923cb04a3b422271864762382e313bfbf3823337b301ea2b0b5a23915ea2f775ca8b6b309d02bc547c596da409b578b1722eb91d1150d74431c739050f883cf2ab7b2821991582c016798700e342fd815881164236cab3b1cb9103f27b90913ae529b76a8c3cbbba5a7d62715816c504dc353fe298f8b670d2385c9dcc570a7d45684406a07211a91a256550885fce6f5f11b8fdcc9ad9440f5d9e1f7692f82f320c6d189abe71f0842641057b86f7400c493189c00c6a51a95c05b7ad03866feffa7c66a683a93a1675020f7409f7ec4b2a862ea353c9817f729da481ee705f304067ec007769a472bdbcaf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820f7409f7ec4b2a862ea353c9817f729da481ee705f304067ec007769a472bdbca071b000001a4ca4de60f5840a3315a320185481b6988b2f62b83ac05cd1ce13712627d485226c149ad99bd34f2d1b3158b1a7a6d834791ae6515cf04f81b85ab5481781d0845702a22e98c06020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404064099b8accd91800e6f098ce961b6f5ab6779e697c0fcd1531576a3f40028161813c01593e9c4ba8a5c83b553380b2db289b503dcee85ef8887ee69f2e0fbf0f0040404744442c7667bb0d000f55222240029b0f1aeb23d0e64830a49e14c6783dba88b2e5a05c0fc5c074afe2894481668addc0e25c44f2cdbf3fa49540f1ae531302', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x6d59ea2d7e0188705df36424b9ebeed5af5508e62035066e24e753ab981e1453', '\x000100050001004e44c072b0a5b3ec686c6301fd426ddc02309c11327d449042f3ce7e258fc069bc0e8457e7ba9e744a9f6f16c47fc209a100717db4c4b3140513fb992f895747117bbfc93e3fcbae975c4be1032ca5ec1960065df0d76146465bf915c26ea8cb89401f7d8bbc7b9a9c65858d036306ca57b66e399974c25b6b7bbbf65517e9cca17a843546f536dc815625823561d277322196d36536335b7fba1519c5195d52082218e21ff9d37572eb8cf095cd093b280b556de88625241b77e90b6919c63875e15819225e3fd07ac1d687ee2360704c38b361c96399bb1388b7e7f2cccf049ec6665669b2a48ae06f43880964a1b0ed1c9ab7d8088203404604c50f8784d2c7c474f42401bb2225019b580b1e18e9ad9c23bef22092b3376ad6d24f1bbb10fcf38db9671b73d2b5917bcb1580c39ff8c6d7952f1bd973350c2438e2922e20c948165aec9a4a8a95c128f434a8b67286e505375805dec7c8a403085616a09ddacf3820284572aa9dc593cfc613ce8016dfb8c55994037d79b4213a666d809885848cf96044ce607eaf303440165661b995e85240130c8e0b80318d098b1f90c09f94867576961c653940c6c36bfc5e43521699883688472b2503b05265cc3e6a654d684d0b664db60007fd7731128c3e61cb378874548e2242f8d20822dc0fcbf2662b51982ccc1e21f119d6f74c75602c25d22c14984faaf4c04764836ab714b4d6a56eb5a113b25b1bc9429504a9a23829085b7189f406b192bee1e6ade45c2ad3b693bb863e75567092a190156c181fbb93e3cbb9461b2ff0b61e40fc3557e8832906454ea18daa83412d291a26a10e6eb4cefe818afab88a21583118c13d62c60f35306fb07503d90cbf3d6009473a504971ade0610a0f8c02b4921bb8d70aa3689101c6938d2a964749a2bd3ba4a065bf5763b20cdbc166b40e0441adf69476e579ac81e5b2c8f10503c3c086a48936cc8a42f72494ca2ef44c08e56a10b84279e29478f4117d63767fe3cb8ff2e9482a7b7be67929eb6aaccd2802dfdac9f28c7b71402b47704596e8725574c4a7073155916707586d8ab73eb30038fc872553ca009d9720f38489c873a62e520bbe768e9d93bcb11040c7068f1b314f32b21243f13fb5b4746e503b8663c985a14de6d824c1e67ca4139f3355262466c4b9632a6084ae768641d364bb6dd909144495de42b52ac95a08433fd87188b08b0bfbd5662f86bb7ccc4a977c90775a0995c36e9f1086fbdb417479c3ea43434029b7419c2957e06faaf545a691cdcd061e816c473f2b46012143af9107e8ec6a9186c6355b410ca558bbb5c960c849f8e36885d49daa55070f9676de4cba014603e1312aa7a0aba95ac5b935115bfb3bc6002630fb928ef36499bb608c262c8b16b578ac4384b2be69fb0a1186995a3b226888887665c7e595cdc7d5c43fd76299cb7e0ca4419ffc10d9a7093fe13fb6aaa78ad9cca31ba568177957639ff2d7171456c73d4c8cf9c784e691cd560b5faf5b0e45a9397db06d9ee20daea31fc5ab5d11b7cd4c06bd996377fc2170c2026f7ff5b93e55b2b7775cc4537905519585e4494131cdcc182389292cd11ccc1f6a75c5592b57c10d49cab81fc74c6f9623b4408ce655d7974edc5b2b1695de0ac184912ba59c0d8116bbe0f6fa3bfdc4bf5a778b4dc57234d7ef320a5456b758e65c1e9815386985e452887815501e794644c018cc11e895cbed80394a8ca21053461ff982f2b976839114674482ba332f42b183869c4324c921bc01769c00324b423cefa8285f4b7ccd98852f48b1d6bba417612d0fd09261a9718cba471f40c76793830c730872a28558dc6050ab324093c23e02a477c99f7eaba5cfdc833f5aa625f3a70c14570483953ef91bba4061a56218170902719841565c72233859f04a9933fcc20c8c98456ca7e762cb624512dd66aed8c2aa15fc82cfd98a542c3edd168372d846b8f571d2455f282328cf4a9b04dc7a73d64bac893c53911df3429f2cc36cdc498219616757603b22464bde9c214b3a4d4e262798f23211a771fc29b4bbf93d179882b3111319c2586a5649ecb4333bea95a3920102364e61738b5a0608a9c290cca50cbdca238a99318624b74b653611c89b4e550a80a0529ac791cf004ccd9bb4da94b083d715c88369af70187c69ab0a7b08c7e892fe75a98c684da63b75abe0bb7e160ddfc8ae2363683a049249c96808e65ce9681d72b61c350a49fb129b03131ab2c03465bb6e2be93849da92f4f9071a25362bf18569f8798f71ad1549887826268be24bacfb5894740ce5d832679267b8c85943628d5df9c0a5f4312bf31ed00b3456553eac1b74e1f75296f3919bf23f83fb975a9baf6bc446b6894aa7b17dfe1a34d962ae0bca954af15abc6978b1814cf05c7cd4f99685da8f789796f0726a19b2bd0b0c9c799cc62f8070564948f7c48cb8222a96c4606e206120e1641aab9aeab1b8ae7648eb244557f9b3dafb015797043b108b46d48cac762843ec30a748a2189911d853518981c2e6a98be816568bc23880e4a7795b78708362ffc79f7da5136bb00486e367df5b8ed71378dde15774c542c8818b53835023dba36713c587e8cd1d858091da7f2d303c2d1501efa103ab2427ac34c12cc866be9c9510088f68418e2cbc2ce0ea9c5d979500b176d8d032e7126001b4c3ca481e72a01ceb8cba2c8c5998d414af31877427061c467e4fe458a37c306fabb1bed2aa76a737c47a5014c9830648549684657ae559cdb61e15cb2228066ceec053c5380861d01311ab0334068ca7f98c73308a8b610e609b28cc324ce510bfa644cd34293943861d86e28eaec955b3c95c6ca6a2bea45e14e9b39df7385d9202418160e2a93349e92d610c203d56b68569686e78b394ab889e606bcca880738131644ccdb308a328d9c71238a4fd663148a0a2c412157204683765ad4112b6d5c5550891068fd429d24b821fe0a800db6a1a93cfe364ad17b0351997a3b9178e4a2622f9e318d3ab0cc028caf0b65f9fea88ce33c0a307a07ad55ca02600a7e18509c3c36085286fb5ab4a7372d04c70237c67b3767155e37f6edb264f5231beaa3db201952404c71851130c73341cd4172a6613bdd05e8583620cb4318f031f3afac8ebd0111f25721dd5837224ba69a0c5af312c15b055f3999e99daa8caa9a59f92672322cce733cdabf7950bc693ad4530267143d1b9be64318826930f39a59e48390ddd602a99a919d9b4ae7db24c82617d4917aeaf48043759339ce6b331951a1f2b2a1614c89e1c42618b0369377f2f50081dd6326012a0626c54cfe314dc750cb7a2c3ec963092fc9dd8c58abdd5181728c1c7702c5e8ec8abf5230da1662e4645b1b432b8922d0cffa447b7e155e47e79deaeaf665105c7b3446dc77ad1ff9d2a6a96802a720f724620d9e59454b1fb3491ccd8e3162ac36bafa582728d407a8f54d009d94ed019ccd8f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820d9e59454b1fb3491ccd8e3162ac36bafa582728d407a8f54d009d94ed019ccd8071b000001a4ca4de60f5840fe9f11f5d7de5e1df8e6771d8ed41e2f608154726e92732a36f4258db896c4baf341bed81116703450dc30125640b1bd6ed4c2e91c2cdc4f39608d0cd2fdf90d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040ebe0bcdf202fdfb794789846041f037e731a33f92eb0edc62e76015783bbc0ec65c6534c11d87ab9c949e7fab165955fa576d7d438a13f9c54f7d1ac61d2ba020040408da4f21d94732fd1c06f615b192614f7baf4d96a1b6121478d136d76b22a1c41dd2405798e9b6dde34981772311b4bf983ce98e05d66feca0c197f86d5130309', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x71c04cbf20ce6200bc23e88214b91e722ce12ca4258a36933781bf176d55341f', '\x000100050001004e44c0120039db7984af114b14d52e497279818a9ab0282c15056ceae1ca0bcca6515152336329a4014ea9000da6723bc07b8c0e569aac136d53b17b02166fe2d1699867527d26324a9a71357ab5605736a8435f2e78489e31c0f075034c7a9a4cac9b814a4bd4371ecac0c5241389f7718cac6c569a64b74b79ca673030e6019fd2664273a6b0b6c5653b8ccdfe66444ce7b0a9357c5560c04dc7b1b3424ee0cc78d0451cafb6b317639ff0589f198969003d8b07e15f26d1817409308764183172aa1a241d4e853d23f98b4a47b53d29492e196da4d965c935226af663e861633d21a79b6952ef08a8986623fa102f6122a34907b52dbb1afc469d4d4a2e9424b7ca579a7d6b743cd9a30d110597f194bf647a77e5869e4987922778107218ba395766d04293b630173703fff532af435f06c05e6abb9d04ac338d627d9ac4b77fd0b5d8b07d9b4885c84386a975cb717cbe4d90a4423952f2f208196c744ac39d58b4ca9e8940568827daf2636907262774c1410b41b6498bb5729eb16abd15fc4df2b0934075918487a9cb7c376a08259922ced2e95656016bcf202f2b0014d76b22eb56c306ecb0ec47abc990c47fa3ae23b53807726b3318634151022c453ff3db64c858067c8b30075900295b6d108cbf705c2164866416f3adc29327ac2a6bd312a968d39b8440b31aa2826eec9f95521fa348005920bf5201aaa7c201045c1e722289ec1c44ee1aa3ce63c6a23baa0ac502c7955c64016997031da08b6b92209e3fa4991ae106cde596d9547b00a93d5ec46b2e96a05f5b5a16197f05d9cf140a36a294bfba9850e1a1723fca2e49e94657328658f100d6853ff9d87514fc1d54359a05e6ab29005c3399049a562f7fd60670d92f9ab69fa763440e51859994a541c90d69396ad81c4abdf953be840689f84fb4c62559cb756d5ba199e16e4472351943737944c460357dcb1982bdc5aa74850068f7203b2546a6749082e772dfcbb0202b930b4b08e514482037c7179a40eeea45bd1978209a12ad7206ea037704c8291ca957c3b937e72153cb64b9b2ea79278c01a622233e867f6bc15ce31579c579747eb93498730cbff10a419a9dfcca47f957cbabea44d097b89c07b65bb3ace20a3ce8141cccb573f513063415629133bd41e4a2741866d718aa1770774eab60f8ca8d836540d595a7a4593b569698fe970043d1c628ebb333f42652e56d0fda49b016afe65363a782ad80624dfbbc35cb48cbb124008e3a8b091989566860c83c928a923adbea808d9cc1b2e2c04353532494b0885b120f51a9250c10758ab636966045476b02733879d7163bb1b03c0b2b32d97999415584861afa0460bae32279d93009243243ab0e6a41c610c2136b01a8e22228d4b319b03a9314f5b435fa677d2238724894c396ca530a1e7f09c75201b591412312452554f7a716703bc95ccf860705179867f8ab96fb3107640806ebdb424e66c9cbb34804140d5245000d0501917b6ae559cea8fc16ca2c012872b6c72983303cb3382a87a5132896ab51b506ad33a1a0933c7505917a47c34c88ea688e78c439e1641d506f5915a79ed40199b6c4033bc365623321d01a5a7c281a5cbbcc035516e2acdb2e6b4250d5b6ff34161773e2d270f932f0f95171e1e924e6e33f6302a94a364397fa320800d2fa14deadba5b24fa33f5e3ce16b1bd66a4659081348195df3844c043f35eb5ac79e8fb85a9469a7569bd74a223c6536507e29078a3845b84be58fb60ff9044163144c7d490f609385731abaa1a1e8a65cf81757720c011a8db22f07510c2f2c8f32a86ac543106e50903f99afe6127e9920da3c3c4262101aa649a33aa559d77698d063122ca52fc9268c5171ccb84082d47a1f233a844887e0290357f03642c2ab1c8f7a81e120fd7183a13eabc54a20ae43858334451d79160d60bb10a4c9415371705e81f6a5b58dda4c77abc4b1525c29b595f20264f67b9a82d971963f44f34080c992797f7481c87600310a9813b9c50bd3a5a1e6033172aadda0913c494b39a024b92c9bcfbd202a4bb383de0a7f01033acb85570865337c92df551365171a8480b90bf473be2242150c96c8b60a454f50f46530200922417560936302a03c913571c6fd6453672c643ab60adb5884205d8576546c27378864dc85e96d79d7a4c4277e9393e5bbc5f0b764a6b6f81668d250672f41711f3d7049597354955a93f8c54b449cf1352c81b261adfda64bfe03a05705928542f535720f5f140a7668068ac7a93c598bab2a3c3308c0d9544261374c3832abfdb71f93c3c20d48ac12c9fa449142ca72c7ce53f21a3ac63146fa485691d34075fd01785fb9b2d382b51446919d198c2d4b9824b6fb6096480f860937c5bb99b8233a438e7a63ea57caaffc665576543d87114bc72aa109a7d35714d52e51f1e5b33a2d6acd6447b2921a0d2199041ea2887a9770de495a7d60b3e3c9e3cb25f631023367406a912a6c124a4d4b1894f60201544a2337c3a26bb3df9d01daa7777c370148806bfced60eab8730e1023a7b1b600d48bf307852d3996e3ed6bc91870821618648823830b6043b00c1d1b3a462b77dcf463f6c1794fb127724b2555457195807a09130b98ad55dbbc09192aa66e70586066a9a865a7c8c095660362ae339285b898d4e072b2da6cfed323551634418f92eba70a579414fff065b024aa107399c657572bd9b9d36441c9742956f214b8908b47e5a3cce4654654531e59cb606383afeda9df0776ce49c98ad519bd24ca73a41b1d6c8b2829c5fc9bc4ec32482d0fa10bf1a8b91274df6db3ddb089ee2f5a2160b1508aa3f8a054794406d463529c4c14d7120550d8c0a319a7b92667a8f5085bd377aa4e75cf9f37e583ca3e74aac6a4ca577c557410cc54c21a5b8e6283b064da290ab27687ba69703345bc0d3231cc616935331b8029662e5cb0d28c6bc3c1ca48ae018fec751fd0a976a465443c79ed7fa6f12466a37a62d0c66631c751087b2772b02421627cd6ffc9018c2451e3a2583fb0ac3e909b125642bc608f6782a1f862858217479c3a77441484c32bb8469c186987cb80bb0ee245ef4e20434143938a11538036f47c47baff7ade69731b7962e9de362da3ca7cf4606ac49acba2337c3f1b21cf4cfbe290413d1ce6b232b7104b0ddb1033e073470b15cfddc7f50e00bb46a1cd1628226e2626b1849e3244734252ceef38a9f78cf3c39bb3c81bc72e24e632430b1ca78c37161d85a3a7340cbd26539d9832edbc45500211a7ffb24f327942a1550cfa2537251225ca12b27e52e8dab0fdcd22483eb31dd843d42e397547118ba40c695154b02b9c3db42f9a43254863959fd1c171849d93a276d02c5e24e36182ffdcd03ee0c0295faafa45635ee8b522c51370fd0e0548f351408f68d25b5f1b6362062d30572a27030d62fbe4ec777a71652bf5d72001acaf18b83cd3641d32f67c3f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582062d30572a27030d62fbe4ec777a71652bf5d72001acaf18b83cd3641d32f67c3071b000001a4ca4de60f584052aa95df98efd78657fe5991f6619c4d0209c9edef8cda8d246aab8f26f499ff6bc85e34da8f7f60d10591b644d4ae0e1bf92a337ff61091ae97ec07c4e62d0b020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404083ee842b2f43617ccc77df6969acc3cfe74c8f5585af0c0e66c36ee049709a125dc1250eb9e736bfe8ad20b54a87a77d1e173460fa742211290c6a348c9f26000040402685eaf9ac6d39055078bf2cb371be6f21368623fb6b074394cb83903530abba3f688aa1e1668febf6fb915f9d2216c509648a3e49bf0696ca3ef939bda42e01', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x7bcd0346551c0e688416f57f5feaf704e4f69c49e84c1dde7bc3571d622bb55e', '\x000100050001004e44c015ab83bd4b805e537fd8b7a8ae49813b9462a3781ac3372b5689b30379541dc43157c10215273d5200682c273a832871b0c01113b64ba340a73a547c9f0aa23de262006a91962705d3c26fa3238d598001c587cb96726d38925ab7c785d0e788880490d1f093f47114df99ab0b1bcc4bf5c8f1a5066c933e3c68c77554543d784529a309ae563a52e7494c973246a75ed5a514f29729b4ab6512c8c593e14d42c66f50ca8260d677b7116467643fef47155812cf93895914961b62595ed3746ab9852b0195001445490d8680d9bb2cd5e51619d51ef774bf6a5a5f31f7291fb72b32b1c7b683becf9c6268466330d19208132e50e1b98184636f1c314d102738274528dbc966c1031f5354d07c45e111416b9cbb631093d2bc0afb6a8e36314b677aa1c80c9e5752879391cf75fa1b25a1b7734ba6d9a409c9093bd6b445b94049e2212b6c59280b92a79c41642341bb25821a2257212f582237d077e8136873d77af5218f0ba0825febb2dc2920696caae458c41a606efc9ca95fc5160adc5b4e5545d4529400798b5d13bd1aacae3393b928633f795b6244e9c50c23828d7267354a72d6631d2d814ee62750a6531828b36d8657798abcaee063a007647890726fb9bbc161fa467a653236c122a1f1196fb9bacfab7273a94ffe9069c365077520ad9cc74ad17a6dca92065fb52dc57b9ed941b0c4ab198a832a69f76eebda816b702641750afd05a381fa6b910446e21c1fe0a238d937ce6a3283d7b6988fab29138574c16517a921996714c2b01800cb2b7906f8569d39be45a244d243b6c29863fd40cc53f9432fc2475beb625025cc53e80a7ee8866251cc012393c3a88db0da20ff1b3c839591bd9b9ae25271381abe3c831f4349b0c450425b02651926ad07accac1c968800a7e4b5a54dc006dea113421e312003d14bf3a466d403b342cc7e1172f0945a7e77989105bbb22ea60948876ed85902746c75d2191dce03e3053ce8aa659eb324bba1c93f9612828c024f7781c98b3372ff7601fb83584d5a77011a9c946786a6cc71ff83763eb78e7ccbb53320d41fb686fda1f1224c339b189aaeabdfc5171c60301ee690b553c5130c9472fe670503a4e279219d07279730a4247305a6c3a6b1cd53764a924e9f04912f29a3bac72b5b23e927496d57c63598b580441595f847c9c558323078376ac9d9820c80906c7bdf810c5502556f128f7350f99654dc9da5e39bac6553b2e8a0102adc43eb1c15104535a80d0c5fbab9587ca8125e135e17b168b90612dd116d1726212a1c6f0628b7877308576ac6b7bb005d602796292721b32e6b1588f7508ed48a63c6101446a544ce94413e32f66d155eb14c7fe2329469b43ffeaae80f415e9373f46683df37a114ae5cee159c8b87015f84152412786fa237cce68b68cb8b07e23ba37e5a41bc07d629c64f35b4b7df6667850ce61cc4fd9930f1e2aa46ecc02fd067b414921051c5ddb2b1f3beb69c31c24f750ade81b615bb7a8a1b6526da3ce28d309c701a0396c879dc7cf1395341082492ecc848b799a1b8c172c6462fe58a663e382c5073b9690189b4b8e65aa945755378633bac9977ddd58665808979fe151dab4beb1c51711d763f3f6f9d50ca1b76ca35ffc40ffa20ebfcf6848693209110ef27f68645378b2fde907f2b09475b1d903890fa65907065e771d91cd767766c5354824ec4344c05549940ca14d7e0222d5602eb2016dc8b4831c1a98cf0a57d98939c805af08d47340695423b972b000b3e7d200670345ff13bd6afb2d72f61df21594160254add73a4260375ea0082a9c3fe13646db21a8d8ba4e0a365d16962a41d412a5c48cbb4b4367122551cca3b6db1325f8855b309766eac543e67214e7ab944b76f4153c7a76402a16b806b28ebce6b11a2754a916b849f604e1611e3e9c6b4dd4434e487c76a35d33182c3d8048527813c9b1a2e68c9f26b1a1fee7cbda7510b0910b2681a13b66a36de5861303b857e4af652564566b2919972e53582ccee14c3af0a80a72943bfa604d4cc10a269a67bc6b2f22b093eac6aea002a250a6a871a104f93b5d0c45c5c9118eb53c5ca065fd4058a0b2ab8a17cc0d076e66c689d29655648349a0352ddb4892af125ce0a971b682b34f258927c04ca300988b2628d02a9f4c5867fe263b4ca3ca5c144cfa0177a577b8cd9877c43191dfd64ef372648415191da612b6780398a622e2b37ba0ba4cd7269e2ca39c79121fb14a0b9a073b3818c38297c9dcb583a3fb4b7c2ccacf9c5ea77976d77cce40a20e76942d1adc8ba444b74802741bbb045128be7fb5319dab5d7631093370a038688d9a5b85baa0548d541940583b9389711a1a158d346b5465548ca7ce89501301d15ac3e4bfe8112f5883744d01708b32b20864a147d09630caabd52c95a202bdb234c5e81c1cd08b0ec3441549b4535e0617916b4c5904abe324c9f1748f183b7b7f52090ff82e5493ae44718109a77ade719782a24bc66838cd300e3e27338c174399eccd2fd74ca2277ad5ac8bc1987b6c9a60c195bea60a3d0ccb4107d86d3d01571e8909a0db490826a0e71c126e7042c7c62179a60e8d909df4119304661a1744c863415d09dc11357482e27a75e94b186b37228684c31c6932383336497654cf878d28336c94c814c9fbbd3e3956d3103d7451286dd65b722b986fda364f008af02a9fa2714175fc8dd7b79db22c4e383ba5067b9021d293afe1a354123e5a7581f45980a5d260b3e680de9376a29b1440dcbdc449bcb1836008b6ab9cebbee057a3ec058a68f3303c3b145c14723480c89c90ce117138175504034c670034835cc33a61d8566d250b226193a5e6882a1759bfa69b2176ca45d75f3a83acca8c11fa74523bba454d462bc22536f04c667bd1c31bb0624eb50aceacbbec98b6aa2545a4818f14030c9a639aecf896bd3a719feab39be0428c0859826ab3f0e54fd8801406f73cd0610bcc520599dbb48fe116e8d817e3630a498ab292fbacf8ec4840ab0f484c747d5a48ba461cf9645ddd04c59b15918be86dced11974a836c3272948e1348f6b270a8b90553c7c887054b568a772dc07ffa5adde686e25b8aa6acc73b98011c486794a14a4ef2c8240f251be2a9106160029c0b74f5c28e3558d0ef0aa923cc27e180f810cc010848e2a11914bfc56c4e784443883dfd009acfa80493659ac98cee89918873c517a9148cee2338ea62a03788ad4e529ed4b905c534d70e85eac020e06c172dbdb41cdd34c8b4a9f0580a64b0a76bdfa84d3f8572e2422af81c4e7aa9a7f351f726c4faab7044de8267a1b6d30e40f138b5efcaca32110c05c086860930b29d0cfd5969817797b9d36b94ad19cdd0fc345d75bf388f043762599f1af472122e40c65c4b0fb4104e14b6821b05985640a0aea47042320d5546541ab9c9245c5db4098711207f6f1e527f3912714d6cbc3f8fefa14b365f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820d5546541ab9c9245c5db4098711207f6f1e527f3912714d6cbc3f8fefa14b365071b000001a4ca4de60f584076019f3035436b313df63290d26c6737fcfb4e021025394dc8a9ac79660047b4cf904ff428bb512ea43e75782e8cb2301c4daae3288c52a277ad5a3c1453ad0d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040402d4e6f01a115460b91fcbdbdc7a9ed5c2c65f2de2c10f2eb8b8f750192e75bd6fa524b3d5dd5f17e6ce94128c8a0937d06ec1095b230672cf7b221f03d4c9403004040d865a4217f566ed0200ac285e18085bab6f7023d18f1f1e8b6af3519f19fc66171be7109a294bad536fd919ebedaa93d322094c46678b25b10a7319b212c780a', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x7f03a103c259c5e32ef30d018f3a743ef11e1a1e7cee1e1d54fcc7b6e0c6daec', '\x000100050001004e44c00e399531337285f54a7959271cf41a88528c8c0106f9c48b3263b73d09273b441c65b9bbf5fb3b97c79ab322b2095978544cb9010065efc57ff4e4aaf7c48e1b12c0aa27c32d028f071049ba3904912c6370eb2fd78238f63c3fe93a30ab69167a97acf8a30332cb87a82a0f116704cfe767e0770f48e1487a0727a8304d5bd75efc097764b15d1d3109ee9b7e03205fae136cf802767c6878369c4dae2ac44d2b9237c8c6640b6250281b3157477250a5ee43791fb6c2c739104288b4106987f2b1750ca6cf70035603f29335962aeedaa6ea93cda4c00cead42bbed06f3cb46fdae65895d56c8fcc765f82a10ec6b39ad72d39fc95eff36fd252c7be72c85669ae921a7340a1802f6abe5679506d5269a33860ab6741cb8945fc6ab173a055c9e4b17bb343c8468c08cc71f6613cd9c0c7d3bab6fa9c9c5c3ba5cfe454a17589796b9a0bf1b07c2c00209a8ef5c08d9be1cc2c5038ba35ba30e47647bb651c717d7062cb32326d73b69a7302080107bd3ea8485bac326df310d477a7d8b97323f24046cc017ba849a669774a66b86d2935a3fabd7d68b7e404cb648701e65c48bf11bac057404a034969a69415517e706b8f6b25cd8703b767c51441f8866ef22ec124570794a5300ab9726b42fbfb5336cc784da195bd0cbd5e040da04370d798419784509c0aaf47b9517f68153c914b4eb339ba026a13c91efc495ed61221a23b9584118b2bc5cb49a97a98ec91819071a1f34fe5184fb7c80e1cd80eff7722223c8aa3ba1181d5bf631a83a5db4a2ea46048650b667193b359a64e3c0300a63c89c208f799748d57a65d273f9e1b6d1d3140b958119c3477a7111e5b4013ff8508e82c254e244ca5285e09412dd6ac4bbdf5a75ee4b3702075b60a48f084aacc8ab91d6221ecc7a0d9294c03f3946280bcc05808e47a6969231c2be48aae2ccc0d67c645c7b4dbd6ba54656f547499d12972eee33d8d2441af400b5576a727ab8e49b5aaac6b8e7a56c7baf57d4f51878e1495997340685750ee802dc639b162cb92a9fa11ea491aac46628370730d6122d5c3a6bfe169c748b4ab922743d230adc6049bbc60d6a2355e5b82c100225a0c54554c5ef1b9cbc59401153b4b5cc888ae52ccbaf015df4bbf14b40cfae964de5341bb4505621c6d679b1d4e0a1aff6326fa7a7d1b414e08e51590ab675eb45400b8b94d0162242a73592ccf11c691d6f007bb951f184abd8f8187fdd04287599c3369148be81c1aa84103a9744108c83bf4659853c76aa93b96399a70d712c3c3b6b0ac9fb0bb43d05aca82c62f65a95e1f541feb470c3e5c12f8a9089a8819c21c9d77c29f2c661fa7591c74bb4b4ae3aba4b946b51383d18887cda4813d805a6527104ad38a6e257aa64acec9735b7b0b9e9aa75a5aec360e76009d6c1ba077a97352221628250b71b460491b8fa8374c833551114d22e02502ab85b7f3a9a4a6258b1b033d2440f83a13468c9850764cad595f76269187642b05f6b187a179e6256b82d8133c5892bc0756ef6b502e937ad874922019c09e9a04beeb8ed7b3753e77c0f10ca24428cb2a310ebc774d3ce85959199be4d40e9f5632ebfb5bcf07a3c6bc9a4de0a1294a3070076b0dcb89aca739ef209ffaffa2e317a76e49d187eb3e3cd31d73deb3e9850516f8ad5120ab6a052ebc9b567122a51902ca362f923ca718e970883383b65244c0d71a00150c5108b04a2fa98a8a71569505c0a79329050a9315561ccc14b3e9105f6892cf730c7803205027e201087c51d0c66207638a75ca43ea542db128b09dc3cd8658a1d99ca110d3c293f226d6a92b2352895b25aa15b724f292b160a4a81ab78aa54b6cfd027582f002379781e608597b0a3bbbc785c386175a1c15282c5e656c4a31aa1aead6a58be500ec77784dc07459ac770b455a521b8dfd85cccdeba36c500b2a861515e2a821f76b5c102ad3b528f12807867a9dcbb397ad02cfd0f1ca9c7592ad9320c56b87ca003d7e874c20f5ccad43863e2323581598d334bda7d07f1e62662eaba058721db20c748e100bf340106dc1639c48227984a0cf37bb5d93c1d4b161feb3cf21959d7ca62f9c3ca8e0b4caf29b99c5510ad7fc940c450c9f6021ff5a6ab2ebcff2055e532804dd9a242076c985fb6418bbb446585a707017784bc5f783b0553663e5860e274185a2705f8e675f92c5037543253eb4689a10002a223105e3a299dc335d614de9c499506202b724aa76c7be09a07bac2032b5a84696eaaf5da19f06375f97e15625a609792ab4f24858d0b72f1cb8aa89504b7bc509ae75b72df6cde0923f01cb63a6a41e1ddb750acb4ec243bdc5e02e9c5163923856d4d1b2deb761ac747fb711900daa5111566f1f6cb8317b9a37c5c80edba8a80c86708ace63e38b53581c1e86ac0f2138cac56b3acc5b10d25c66e2866ff6ae2b8cbeae701ec2b260b7bbb5699a924a233af8051b5c66611d197a83e87fa22a3f83d2527ad547efa71b9e8858998c380e8b592b9244e60032c155b371b4844e4200c2cb7b6d2cc86f5cca71152ba357cb2f71cfe90bae718c1d89f53858a4cf368b9c837c332768cd879a3fa2c57a3990710aa702589b1348c99ba1c7532842c8d5157af677407468906853ba5985cab5c97b3080013636335b384fe3d09493d4b51d6345f7d6a3ce971942c22ca6e7599fba10a13b8476199bd71b582051a2425ca2fd080f5a9b90c4d996ad57c30a1b192f628ff878781ca9119672b661a06a0f539f7b0c6b858661b14227133684590c8a21e69572b798f227b9ae464e7c37532c436e86508676e58432bb7f98485122375daf3262fe6a6a55867bdd2140e764a8766052a3ca7050778d7621540ad5920fa79064eb0dbb507983b3760cd72e7f9ac8ab4053e79711479aa429c2b80c0cbb987641f6e49a3d59563ae724b6806a6d00bed393015aca6d6a72526e605528ba7f99e9070be1968ec20c5cfb843bc692ede7cc08ca5ece811e98556a44284fb0b5919c2a969f2c6d70073ffe704065c0a7ac4354ac8a9c83733c558b6b4e385f386abe35d77a11d6465ba36ebad513763109f5204da71c9fe7490bfff96a75d445f54abde184aaae5471e9070c0e5066cb8a05f908b15e3726b1b14fe058369f899ef2eb042875befaa3af11f0c00fd8207fd41e97059dda782faf7337618c6cb709c083c77ee6a20e16652af281b3aec662fa258649aabfc1e6ae74504bf5d8996a372d29abc98a956f17c83cf74a78a05457527812239725ab7401d2110d65d8617b160351b237abe929dedcca3ee47d6bfba0eed861c79186a4894b215360aa39883f1b18140c56537d47120c3f875dd464cd4375e9b47cb6c61dc8dcecc19995a39c0b79f554b7e7c9f6a3d2e58c979df756fd145b82626dfd9824a8428cb20bc49ebe5b20ec1f4cde074fcdec989ba93d3f4761457227571304c1c7cb60f26e4dc7daee18f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ec1f4cde074fcdec989ba93d3f4761457227571304c1c7cb60f26e4dc7daee18071b000001a4ca4de60f5840c9894a0fc4c56f5da8bba82762409b4ef1c9aa41ee9f13661c1e20c3e830942e71e06b45ffd29ed7d5dad6286bb6561d47a1ba0b868793ad9a7b8c1a0d7b8408020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c541e15160d5171ddfaf57fe1b0e6784fc22e7f3ec16ee9b441575354c5d93550f7e58caf706ca4645fe667b86e2fd8adb4dd71426db1204d8a8159027f35f0300404053501ab278f18e640e0db07bd183c6bbf4961fb44121ed074aec14ae543a4555468de7e8f754ef1313a83232ab6281dffb52dda7b65d232339603edcb7df0d00', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x8b6bf878a4408dc86ff844e667f0bd1ba00ee8277c23a476e1f702111d072426', '\x000100050001004e44c0ad3a8e699a71ac4b2d10384a8c7c0be381bd3b4b989a091825654fb36527b56c8db754889bdac23b97bb8ec1a41876497a735384eba3d70a3b0d0357f3935e5f7ba58e9a3058ba554b447993480416211ed5f06fba8a3784e318d715a17e330a84bb0536f67a15d5c1e0f179a5599c2ac711ef7b2c2e761d2e2c6832d99e996b6569394152c5cf77c2091a0c8478ac2c8ea6babc38266016bde95238168a993b39b7941642d95640af6a4cb7c6b082d33958ab6cc45443c9d3787c29905c687bfb67410b383842f7ab4552503ff943723a073190ba2065bf19bab0ad42389ed892194b6de64b1a670c4ee4313de08b574c24bce8520aa1acc6d1a32551aa3df7501b7476a924e64ed6f211e4025a8083b4cf76616b155f84171fd5510bd66a3a90f32ef7d50ef3cc818bb066747cce0f878ab4f0339ac01f12448a90c7621c6553755623baf4bf09989e81832a909850a04c45aaf0248ae586493812c641c8c861bfcab54573a9b96f53951de31eeeda5fbf4b192353041022beea77ceb6126b18a960469279248788aad50912a8cb8a667208c90f6cd1a5779b68fc35746fb98d0930a1a8fb15aef461c32c8923c09081c97a7d62938cec0236f07a27e090e79b9e92848c0c0466c609a971517e64ab12204a4d1415148ec08131d49c8e9246b84a5b64648c560b9e064537f9f01c685148c925b36b762060397620cb0675017587da546adb018412a53730a763846c7318c8373915f4556afde80889f5a87208639a26a6c281169d4c617bac69e7f86894c072e400c6ee90a9801a086d0c2b67dc0937c6346d633cad023a30d5a2648057c3a216374200db326e61e96c45f6106148cced6532ce522a476668d7a031b58436a9b97161893f2244093e81a70645198d9502537117efd57112dc73549b676ab92a0e1163146a87a1db2cfa8b77aff19f5734bf634b425f951284b13134f2645d99c70c426617f2a345b05c73462d6c1211dcdc6938a3273cc5646f105fbefa262ef18eb7fa34f9e1a1f3f23d2c594de63324cd40bfcd5b79ed07251fa37c29ca6eccfc245f577cc0f720695671b586b1eebb47983416e00a9d70d4b566d95efbc397d6c1b809447d35561d6d089bcd9c773903cf4fea5de14106c1acc1aa0a73962bad83e1a578c96f71f82ac9b40aa6a6cd1a0a3b13d25500437a748ac1150c360454c213c9b060f6426739aea08b8f9b33790a374a5c492b6da1152cd3755269ace1150bcc77385f482ff2d6648a42cc71ac3b21a63d2f58028465a136263727db63454acb1f7570959a39ad4b845f4250deb0cee0c304578b11afba4076363fe8662bdb4a63a1f79aed11477240acf3a9bd46eb8cb7d18bd8487052765919199ecf7579d1044653574716fc6c5eeb23a8dc04c39a6b51e8bd513155556a06577c825a43725f37b53d9a0972dc0b5bd42660983af1b02442c681a5b8340fa1693e60cbf71c5c10b54dd3c9c43a920e9410177e79bb3d29132db31b8d1062fff07edab4276b3c18cef3924f28aedfe1525db6c5c366459f3c3d5b8188f798ae3a3105e10a88a698c9e2fb31fccc0224811e92ea515f259337a03a234386b3276e4ed7077aeb9409e78144941c7bfd6543afb18de27a4d6968fe38b7b13aa4f915d7543138467444b3c455067243f6fd58239331ddf32a7b65b132fb96b045effdbc9f661a419b9eac93e8746c44c0c134a97820592c6c64b0ea99e099b99ef4531e09ad0d2392e9d52c892324a4855e7961c0d8eb32f98a74ed518f85c63863a22f75e57a7291c982512bffa3284b18ab41d042eef619c6875b7bb4051b3921fde07fceaa1770cb75e62168c77a3538229c7f484aa2b022713269ad8566ad28c84eca94b1035a73e8bc4e43538b356fa950908292007c9c585a192bc2da7cb1e44c603bacd3e364de43615f07920d89090d7158e0114b00d61b0e44c1b375aee4528fd9737b09c625ef18cc20d2077ecbaa4d5b83982a3d370a5277ac5f2b3a2095a208b2952f98cb5390308b63f130c1d74842d047e506466ba014aad5b512da1c8602865e671d3ba98ffdc797fce4ca1b4c67d34185c23795dea8267c9b704441975ec7c47d1614fa73a7b8390f50fb6e48f64e9d56b9e0b79992f71dfaa10352e94536a0686b621963b14811239b90aca71027a8a2763f85fa8a86961ae384be25f92dab0875f3281b508b91853555ace4aced897156f41d7a8a5a360cb477077e1da4a5ceb4ccd1c8a61a16380af137c839ba18b30871e8460185451923a2e8572e29ec749242af5edb00f9e273bcd47c7f2698fbc0620a236c128ac65488030cfb356e828a4d55a96bab62dc634eac75ae4b441212116acc538efd08d0fb3b59e4c7c1beeb7c2fb75d25c746d7102ead1783bd4a957ae4868ed2b0bf0230472c3d0e464332737d1a80399d4995b932474dc7c1ede53a91f84c7b2c02f7fb029cd93b0b6b0c795c8569822a966350eee2756e8cac6c280cc153c1ea879381da3968a588e0b849bba2c555627e0b8c92db28beb289b385650d4d31ccd0fb5d71cb5bc39079582218acb6210ac29bd7f496c5a7bcc8882bbc456a8db53af86104ea01cc5603bcac11699026b0947800d8fca007326cd8c15dd29bac9847bb35848adaf751ef39a02bc90669f75129720198e45cca22b338500bced6b50f91a2b0523619cc3d3525646c26b2151b7a5019be26f98c1cfca5f41130dab11bff8c064427686096c9f8b7753168786f3023ee17184001a8b02719ef419cd9a1c29b83473e13669bd247754192085b2271f16135252bbc721da6a31376405ad635788a94be3e90b79163ba73c6231fe62cde9b67a0fa012a434558912d7fec42c8b5c67f47b9c2f1991ff28b38ec429e0578c5863d7a98cf55a9573bb967936156bdbbbfff5ca9c9a3c59bbc0d92995c0db00180ccc0ec5c0830f51292727f7bc40f6056455f6335bb04516f52673d8888a9b26438aa74c05004b72525d9b1715164cbb6d44e33704cae7810efb26f94eca5a0dc083fd3246117057a377f0abb182fe5af60d176a9c8a4643b7b868036d951597bfc0f4ae917d9a85601dcc7585460cfb8138d29475ba30bdd39a9f1573ae7dbbadf07c768f069c209ade4cc205986bbb92027cf63b621b8ca0af20d05c7ac648073c4c19045b9ca1ff27062b20d6da4623ac63ccf1cab4cfc9e46b65098f69a4d5929e08249a5b6b4195a9c4e4477241a2b94468a8cb53ba6e7b1acb468d255741faa62c3acb63dd52248960753eb56a3b222b19804ad477b47858a295547d6632719c01834e92ca05a16a386070a8a06a5c3bbc2956ae833b40d4235640068320f64439abfc77b83e1fed7cbe35f29cb36807b3c4d0bfc28028f03288d1b89f9d20181db07cc688b20d06ea124a398c93b912bc424cc061e1198ef1420fef32a5e0a306403841a31c6d5cc122493f6f999bac7e41dca2bc518810cdea6f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820fef32a5e0a306403841a31c6d5cc122493f6f999bac7e41dca2bc518810cdea6071b000001a4ca4de60f58406ae6bf589a650908adad690a08afbabd7cf0cfef57abdac743548312e3d9b4f02fab8a286857151ba34195483d8d25d2a286e924342b78121e0d2953b4cdf809020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040875f29979a48f4eeffc72548a47732be40e30252710e2487c0157691945010278ddd428ad721539a8f56f8347d5262b3f8bc6c0045e539f0037db3af1c64ab060040401389f205c4b851279b35344b8ce63e5fddd3830826438dce1f64a47cfdec98a1bb257adf4f97dbb28fe9920294dadba359f341adc6714046f29c0bfdccf32907', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x8c2001b6c40369750ac89148f110b58ba72eb500bcad1482c72c9dd7a2049d93', '\x000100050001004e44c027a65fa9ab8a2b1b6c03d822aa342c1cc645437c0a741708f27915a55670632b6e77db33960c071ab3290fe13b90972a3e580ac0fb9c108c97e6703a050231d0f2260fa15dc5f7a438e46b28294eaaa86a42e53d3de49e87617f934b3816f60e01d2a4ed893cd5c7a27e11508b403885b7a9b4606a32e618ae73b5f4f4661c4c78cd147ef74a8a26c55eef19c70627bf3d00740d88157e2bce9d65714af16a30c8c48dca4015e66e38ab474101860f62ce70a7bf22b23fde654d2bd8cda9776f0689a9a83a1832c0cb22d01a08912cb8c4b1c80b430e6ba1bef427aed72e58bca0ac89093b86af4ee3a9fa350fe2401b106601d856948561c4a0f9374646317d128008946d8ae914b13696490c87944b95f40197450c49c0233123412fe6e387299663e5562d6896b128401382ebc1d9230606008bf85309332a770dca8dec31a3dd0698e3e2ba04736d94ea223d6c8e63032be200a016c21fe5e991c5b9ba0b53546b06541a9c01379a7e82a6ae1b3057d4f69e2976b3c6083880900ded41c6cc3440e665a6f1bb32022aa42b4c3c4da15be7e62ea88130d2237fcfa7409c618ea2e08d80aaa139dca654999fab9865b5e8147e8b4ee5d647b00abbeb909af1e5c82d87b7a016b75e681232a6ccc2e5385fc027ec1967fa53b861f489e2e64b822797dce8ad60a80ab7d302493aa3363595643b9210811f120cc983f8b7c7d30cecc8304c3580a85628bfbc477a258091c08f45631fc6049976b5ce935504bd9b18ad64a009e9492cd04dcb07bac8c3733da00b18b4438833b482b464d31989bf2406b0f637fdf7862190b95b1ba988c8621819a3f5429195e1c18221c9a789b37d4440d5227e4b3895e1a0a93b8865c98ab522373658252fc3e7ac1097555e76614b62b238e689d3944a9df4b67de1c0d883b3fc96243af3c58962961c16c8d9766d9eaa4d64bc4cb0a969a67460c94a10a2583a942881f4844b5b85a50c156987d56098a1209b3267a6a0623840bbc0b9b53817771b9789df93bf23da79956a024101b75f624ce3c22f66a0b0053a1cb690591d772fd4774c6e3c219c722197270a3d652f13641a47869130e23ea96c97b852be3c9483d9f723b8b55c6eb078f0352d61991eee6a1e4b839402dc8151859109d9293aba63fa994a8067ce7b063eeda6a28421691d58a8dd8b3436f6875556a1a26c1fbcf0cf99a18071a324f0ebbb1c28a93f8c8a9f628b2916462148495432a8e85461c4f2b0003722a4c59a95e85460b00a70f6c0bc7cc7e0324df3c1624d45b7e7f7aa1b2461ece98a5ae47bd048226e1aac689509c45511842b956158bdd6997760142c092766c9cab5179c6ead043bcd1432f4dbc35e655b599bb7544c6087e03144f5c618f0c8b94abe262c8683657c325b4476964ccd62935b502bde8349af11b47666855f9bcc98284660732ffba584248c1b23b917edc92a9cd11d880459f669b4dbdb616833857b42708a08ad193b6a7dd423e18c4ede4748af71c11db5493e96ad2e376f752296c08333eba5a5595baf877a306aac3677f6c2d76cb037b861c4a6c112132d496086be085c94ec4e6b102bb5fa8dab52abde0654226bbebd66cbd59bb1e97a5d861b424b41f4f2c37191fab4a9472ad4de3213eed68e637ec3c2e607c62e161a741725b138e31faf8d52a7950db95f4210136e11604eb3856421f30be10d567344c0e913b32f48591a74602d7c134a98a98dc68aefc924d1599e65a94c90f76d032536c7d1456fc20748bc1ca089c9955c3af8c9bb560560deb367048c5341a73a464188e3daadfc29948a12a2e1c22db05497feea972545749762b5d8a70d3f66bacf9b6dc917144a99b19d0cab219a158012bfca99072ce25c93a2728f52278de68a74531af21b4fd28a586222499d4b5732137b4c69b2a2a94cb88c5ca6859bba88a11483b3066159b573771141a323e15c0716bfd5fb98d1c54ead2732b3abb6d3d57ef4b193b716993e2932d7436f81658771d8afd9fa12934933c99ba30d95af237b21b6d97e1f87862303645b32a0a8854c81ec0eb28cc4d8543751d05c1053a483a1950d5694db2b417744ca8346b80903860c4335433534c01c15bd0a0eb7d599be66633ee5ce9d7cab721140c4e0545410867b1548c9dc5ec7e118486424c301b99a3652f2ac5fb0e891db85a8f1ba6e4213b31476c399364c81ea03a9f6690ada197cb7887c67936756a94487bbb9bc684f48ba59983b3a8a79a58814db4149c11b3c16816734a03da52087bda8a87a13553b87aae258c4856930a23c5155697c25d51c0cbbb049f3b962e0c329a3858bb40d4464a3b39356b0a4c29a7251c1255ae703b7c5cb7c07aa66fbc19f92091ba43a14d01837e9e325e35971ca546d97c281df606910642eea1698d1912d2a8b208cb1affb78bb58e1c4124205eb1b7bb7d99cd54642e56c3643295a2ab303a6520f37728de251b2e8885ad05ba46f7214f5e9a729d9846c6c50ded27336350f25fbb76db5333841c6533c317bc4cb78f58d72b2492fc3a797d771147344b43c3018eb76fe3699104694a3eba0e2c7887e4c8630fa23c1532310045b6147b5ca46aa6114191e6b4aa61a3beb0b870ae273d45a31b2c10b683328a4a658a4a12af72631f6aa8502323463772097a3a2d8353abfd9a85e683c70146588e38965228eb51c1e0b084cb84bb6e8b719ba171fb88263cb7379781243930310a7517f4cfcc09a9a1ab582238314039f71ab992801d231715f5888d89a8a0dbc76f0686bd7196a5c266195a432f7251940ea72d06b1f5ee9a3c9f125330a4172b85cac5439f7522df9b292b6340efd7c12c794b274472c18b0c12190b654d6ae5b667b3818c2cd777b38e28a62d22c803303e488061306b22559a4792c46611bcd376455f1852bab5b9c8244509ac08c173a97c15ac372b8ad5e487926165dd287a7be098226b66662d0441e420eabf01db75655dd92a011f333fc24ae51411cf19b3220b67dfeb4121ba13ab94166c65a24f9509533194d0a02bd0653ce5e408362f4bd139c95da94a98058c69ab893504a800e1532b3bca75c907587d054b1964fa64a24a35a8cb7c5b25efc5c22f53ee597bb72258ab1fa893496ac9771932993425b06b742d7c01b037b463752329a2d85bc5caf49b7c8878237362934d283521a8175c06805e447435c5946a31dc5c37bb0c514b7a633b5c144841265b5dcac01731e07984c4c4aa08903b7501c61d127aa29d5bf24c68bb6237a4a273c3e47cf52c29a365cb2c4ba515b41bbe01c96edd23c4ab32fabb1252d0bce0e2492e28456d2c98720c7108b34bc13524008644107d5988d760403b135b728a7b74e1518cd472c90386835dd638258d27b2ce79c2b835b04f84ceade227d00adacafe5c9a5dbb9ede270f1da2c0976fc23203bc36d9d53abd69c241509b79e921df2b4bfdab000cc8972fd2f808611be3168f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658203bc36d9d53abd69c241509b79e921df2b4bfdab000cc8972fd2f808611be3168071b000001a4ca4de60f584041196d819805572ad10c45e013ea591bc30095c3c3220374426ddba9eed7329804589483b1930cdfc87aeca74d03d21a99f2065482fe63628018dafc7c775800020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404092af1d0e5833d1abfe929065fbafde579c51f0ad668d243da5b61baf2d1983d4660fc210186fc01b99a0f13a188e53586af99dd6a33f0ec8a7aa8d6be8d49e08004040f52e396eb2592c27b934b2f2520fe9fde13775379f2fc65ec33711d5da0b3063c9f5784c536f7e856ecc2aee8f2dc26b1782a72662761717a2bee61054ef4b0a', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x94acfeee7810ed4ad53a2658ce79f9b6f9d5c6042048de13055f4b9a786c170a', '\x000100050001004e44c04e4c92caf7c708c79a5887b686746ce6c63846bcca16e99db22b48a5bbb389e29ab8eb776fea8a9e639ca6b2b72a4805d6e9a307ec0f182b5710704016200c89fa94adc40e32592081ec36463393bea8224ac6499db1a58f5573c1fa465d843c88ec87ebd1b81f6c2c0f456aacaa7aff6a1e21e7c0ad178932219e28305fb5eb0fd93389d997320a531852699fbb304b4d563ae37540d2fc35f6b111ae715af7016156133356b5afc069189feab7258b9c99d1a269534c61a2c9037acc09535860b2110344838981982f66cc163aa48216c867e588cb62b891a39f5e463064dc8ce8986de8ea184a42180f3129f91018a0a2246ed23a95e9c1c6463c0c817e6d15942b246b72e8bfb6e30195f8cc8c601b39d2aeb1951a3290a2165661e9013e6c45be56d4a2b1a688e3101d2655929c87b99e63843567540c24b6de5249da19264e55c8eea4134d6460e56b0726e0c715e270bc357fd33aba3e666720441910a36a31031d69d47e33ba24c83549d4e125f2c85d23296442ca503e349958d93d91c37fe30b4bce83b575398532aa9abf9c7de4341ac1e47ed5f08b6e30b67301cc67216748e520087a3e070b5500357b4ca2282c3bb1ea6a5da800b4330c02808a7d676c6d901887bcd49cc7f63c4a71cd376605df574be3918ca0c82f18f7cba06497784ba1aab897f68258b4dba5f477574991021cf754408028c25238e2841a857583a4a71a5bb601ef657e87996d5d032fa1a36d60fb99630453fa94647d29c04ac4239f752f96e14281724913190a11b421c5758dbf7334ddd65abcb52bb919cb248886a5f7672226cb17d3535352409d24858d0490f19a1bf80b8ff5c2bbfbb6aec77a938bf620a461a04cd02a87573b4b3049d2627466f91b9ee6b8d29b714aa13081672eeb554b7850af2bd65d86070269c2638d620f5b0044659aa5faf6424cf5105760573f731feff3698a88550f8760e4795a3e937303289fff58ba68657f2760944c0c29dcacb4ece348dd98cf1e7104cf48bb85b01c9694184da88fe5e67e44bba7de5001f2fa359e5174857322500258350850e974cdfa273f7c706e13d63227448faa6a8b43b278e7d91ec9aa1254727d2925b1209208ebf0538e5a9d86b6c25fc78d5c7c89cff4cf8da2611c0cb86f920427bc4675a533fca54b952b8b5030295163495e00abc8fc3438d23a21e6a6aa207856f036c070499921abce103d75e00c50cc6e37d1b5b5f38f2b3b38ed8a7530657355caab24dcb138d1643394ce99714032e2c8440159d04608fa2a7caa21004662c38f0801d2d62145446be1466cd5b77e8869565196530434284e41986e395f0c5b7143022d5de4a156d9cc787b900bb869fd98b0a4c4c8a3e90545cc9b0ae19544698fe2c85dd5ba4f6a670a780954ab141494a36e263b011d8cbde954b2c2b30618a662523321eac384c840537607af3270b3b0e834a0571e59752d2a684333e551b504a7de38bfa58b49fc1973a2a35339fac13f51b58403643f26302013a9567b0663524ea5030f559cb6eeb1733473ce39f616800b66b6a95f05a585aa7bb730c32374881646b62233091905e7c77b13c1bad82b93b8180ca77ddbc1cc02153ace06092afae2c846bb196ea4dfa98015c6ab915b5777c97e7d0e4341489ed33d17b436770d609f80d50ab9ed7e36313b2a7b2b4a8d7f92a0b4be937e67a7c1f13d836044c043365df78489311cb52fe61f2d1370cf613e790c35e0dc2d3248408efc337c148abd6864d12890b17900f134abde50944c96435e743673121232374b9e42cc87e110ee5031ac12ce51d8c99340a91eb63ab01859b75551580908ace53859d10d9d480d3d6b7bb20b478686238b04a6c2347323e0ab4c36cc3238a8208ccea0b09f83fb32570700c79166cd971dc9237bc3a2ad51a938ec8aa5ba5a5723687e58a11f4a247a86a036ace64d882749a2a1458ecb24804b014331ab86c10843b16fc9f698de40a9b2072f585bb9d870c10cb1b38dea0df21a2113469f63f64193c8ce3fbc620198151ce67782c1159c30b73a8b899e10af4e22aa46683a3aaa47326a7b54e0a3a0e922dd62c6ded1235789136e399fa6a90985e864b76c380f8034fbd766f8c155765b7a7dc60f12663d02644adf8b2909bc3e2689735730cb6d883ad4f24f117454c6b33f31d47011c179796c942462ac3b8ba18398b88d601b332670e7121a83f861fb64174fd6b89533c80aa54716d857610516b039af85b1b71a6272c257c808c4b8c88765af5175be322377fb387255117dd8a6e6fb1033e23f6ed605bee47c7d9368a8d32351c43e12d19c634a5546bb1386c0b25ee72df07b2fae385bcb3846b10225b6b10a253710fb96bc95eac0b21970968c3d5ca80dd233bc3172c82d59421e150bdb2b8dba0856c7271693297ed67764ce98080bc5479a77391f73089e744d09ba22af079aacb207f8b8cecae319ee0355c3a6c6f33233bf3464d2a1cb25ba847babc9def203d14c85db686680d92ebed0c822888961e7592237288e9232f812423ac156b8f8c7d5f66cc6420d22fb92d72c37032a458f10cd0fc71e2fba67570708e683c835a20e4fe06f0250ce8d51c39f4328a3a0bf5cdb83b549c9baf74dab3b791fb3c09ab576ba84bcc669782ca37114019893f95120cc420ab6be352c58ec549ae19b37c2031ccb082bf0985f5dac214bf27e92067e35b05552c673b904b56a9b3061fbbb8f876a65b270a048a4f283cf4e01cc6eb96e57965b281a59fd386f2a605e50c26a048bb0f6bb49fa632b26f7cf3100a4e94ba8a0698653e08f5118320fe641299caf9d1617e5430efdeb9f8b80939f589a73c98eb57c4cc9fb3dfb8cb10343ca808b534dfb08a57cc33f61674821608006250d2225c3d57661752a20632f867c27f25a0e7a698ab617a0e935305f10a39892c168ebb594a8923554a5f2664ddd428829e8afef9a8335b56af973a00a330e29965da11514df2381656c4e7e078a4f53a7b7a67be03a897ec43f6bd60ff0d8cd79f11c16a90371981e82b9badaf241ec1a918cd2625e63b3dcf773580489bb88651a348a4a671d64d93f755b5ad1d16c188910283b88cc0776580070501055ca847356f51eafc2c2dd01435d850a4c0b9b83826814aca55b4b5c15e31c11a5c564f8830182982bf68c2944a2a73983f995b1e6cb3f37a4b1be59a0bb91771a72860d382d9af4986ec069399559ee7350ee8a3eec5bc8194b1954152f9893aefa9b07f4ac84024a70c8585f660b5cd3ea912e0610b0cc86db7c7c2ba885276564ad65a079701af93961926a71a7ab096525121f76aa6d895a222c32ae615a8246ecc465a170b865f2085edb06ccd349c575c6df16c6a3c549d22138eae173c29f71144da8c4085442081e00af4344f87d084de263a5eb5e561a401720ec62f3599edb08bc953b5a66e7df7b2254a3b151b7b3c7dfd82bf452bd71346bf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ec62f3599edb08bc953b5a66e7df7b2254a3b151b7b3c7dfd82bf452bd71346b071b000001a4ca4de60f5840b10123f5a6a5c43074b071f401db5b1b00fdc60266e367144f5dcddcae970da75c6057b1a1953bd015d56c9c60ba8ba49a981e09058d2ac97cac9acb0141f90f020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040405ae5e744e66337f1c222d24960cd23db473ba4b8c435d6a70d9fdee4c4cb9e806cbcd51b5bef0f50457ef53f5da03d75614b304b820d93131d57ad0496f592020040402bf50c999c087546743bfb29247cfee18e1fe37d20af63043e323100cc246dd646e9fbb279a6882d2c58e844fa28f529afc8f4dffb99ce342193853ff742a90e', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\x94d851b46f31ee92ac93b7021f4c635629bea075324f3fd7b6f41c1ed417439d', '\x000100050001004e44c0f2661ef2316a0687cfb0d76df880ce3a743395b0554a8b75030cacac48457c3a88afa8ac1ed989ff2b0b2254b80e1b1948266c67a80f632c37f463868bd7b208a7283decc55b576585d65d92d8be1fb78382519d4a593b23410c59984851f78c91a24e13e7a38e63145e66c003d70bbcab78dd011d1184577f987c4b16a41eaac555ba9cd6bb4881554efe01bdcb76033620260f2644ffd2819a7ab9160cb430084bf182ca6c954d65485975d33056b214ce81aad208713257adc0fb052d25af314b5032d002b365219aa715568661b6e7041ec1b72cebc0e8fa3eab4396166726a458248c0a00616a5e885c1a55f9cc90511e0ad66f08a09ce33c915625b9fc7c202a0c9e5a4c7f7ca63167e4168b9b97bfac0827684611a5ad579c0696070438c18af8582fc33b502ac50e3ea75c5b0bc008d3a496f30885a6682d305070c34c3c435511762e240771aad0ca56fb82c6491eb8587d4bc2a802378bdbe9142df203ae588e47bacb723ca511b274110b0ff1aa632ed88fa3822319cb61747c0100b419a53ba6508283d1348d4c7145349271ec3389e47c53cd6617191735ee932f4ab2cfb74c3fed925c9964990b2b4885594b13e427c6e70ee911b078742c057b466b527fc3116a019c8b481b7590d92416e920e3bcce96b768def632575c6a66272298d83bafc3c68526b81360870d03025fa35a40104cd3e7c0e4f60f5fe37c22801f948105ad720163d1af67f194fcc538cf701cfa31bdeac7620359b6ece45ee431926b558732543c0275a8a122093a559617db1f06522f384760a6e19c3e9447dfd30dda054dbee903b34a2575a7494dd37e07eb1e432ac54559934a20850fe0b9da6b6008db766119512b3a34108854378616bd9866de453b76494ea1316c650591df158011d7b7cf11cd0fb84703e919f6b98718d1b730cc65eb1a2bed0b782577b62b898fac69abd2a737e82666912190b1a976dbf90982515b4d75872a80bcf10c7935c5292a2589c829489876855af3cb4d74870098509b25857f9b5672604aeba9af92223cfe58a6fa920f8038ab66e79b6ce50c69c76f6a47a686705ace05961a91526723330ba92a8cbbc8504ab5c6c10da103ca8e4207deb67dfb095460813fe8649a65c7abf7ebcfc1b0b1472440dc4c6db3887bc8620f338b5eb2cb00435a51bd21156f1131eed08b81a3ad07e40851986a428354f51663e596124b9a3ecfe02b5a64c0bdf7ca7b27812cdb93edfc860a3ccd545c951d47775bf1af063a3e6a82a41de7a59ba481b52cb223dc7c21b5c87862ac335ac53463c55919ac6a77648c8656c5f9c86f5ab06438a614751d491cb7857023a065147c97685c2024b6f18c81180f50bc6beae8abc438ac0ab788ee68a754643ddf537d05f78318e33e03661e56fc322d57308fc114708a84e151b346c331e45ac7966ba7fc73c09f2950186c7b6846562594ab37b9a08d921bf102422be94379292b5d059c2440c145cc20852854e8289de14724d990822a7079c6d972058abeebeb0908eba97d6512d823ce2b2776d6dc0466e600c7f93e01b75fb083387ed6cb4394c950806c120182f4d74cb2689fb279302341a171864059fc359936a43afc50ebcfc1b02474d4ac526c4a4d10aa638a5e51de6c7c8c62250fcdf4f2588e0e2f59a1aa059a5be2a6ebfcdd83b4b8e66cf3dfde2ec2b93a102e93ad51b97dd94b44c01698aad081741b82a8ee19a15b22b95bc669c35642df2369f6a5b0adcc2120e4b8b158c021258e08620e53f1330970bf053065c424785642c75e867c20fc244f352128f36e64cc7e1a7207b402755410449c342496870939c85695a73a7cf503f43218972c911a5cbaceec8b29e9aa7a6b16c934ca4e30a4efa9c7bfe19273f955a343a0a197ac40b3124237292f872e4f755193e45dc5983fa48a7bb7f87ac6d0aec63622880c2a5906bcb737820ebc6184328ca2bc2368dcb954f19bdc80b45002bf63e3afef4c5d5baa4bc150ac32eb388800aa75252c2493cbd9529a6b9abf98a11d2a051547958b2911597e3504ce9c09be8639fb4507b4872e216270ade02353b61ea4126ae5fa9dc31041e2fc194dd937b5b6c4761227ee616e054ba4aaf06ed7343acf074310f7180f75823abc7c7779cce45b1a43f9833f79865c0b4f646900d37a901ee6075c7453c1b1c82b3355a7a584db107c78c235aae3a3c95580d1e6561441145e3ab6797b31807095b44c2fee595ce5e96851e71ed9cacb51515e7547cf37d3ace139180982ba579caae4f57eebc25f216c08cae65f6de993eae806411c88b2b69d466a596e8ac2f6982f7f7a6429629ca12c652a24bd461084c2a253aed6af3ce5174be09ca3d74e5a9ab3f2541c97f0a4a7d04cfc119c50c2171653b1fc451eedfc579136c4cfa23b304c91d7002ab93b40d004c08e948f48b1605b288263163d00eabf6be9a50bf3b2aec504fef715681b4ac95b9967316afce896303970b21c0c9dca591a61854265b29c2c71ab2678bf74133e3b7bf02259a13ccefb3b289d3132222024c7c3b377f2a7c7e6417c55559a4341984673e2a284fa8109ac884d80ab1fad598e3a8889363126fbf14304db545d3bc2fa87aa997616e9e734aa7a1c13458fedf98d42022a9d32709f42b90a2ca795f85ee5e73314997a2f521e654c7678708c88a3777a5911332ac1f305beea0cb9cada9572d87863e17d59a62bf8604208f22187fbc10ef74bf8dabf29c700362b588f3579eb7934493ab3500548598996532482c1f176e8566a79d44b8dd078a5f56ee6b02e5e146ddf351c737c75fb101497b2c1d3cc5eed351c86d364f8413c86f3a44ee64141b534cd901d1a13246cb69c7bf75e3bb199449b6a7817439d00a689c42061325b5855657d992a2bea3d2007a4a8d47035312c686508418204bd49195ce24d3f49c1843968f8fb567ed8688f4501f04b0eccd9a9f49514cdd67ad1e2270c382582b24c2d51b5cac34a6a33ba2eb052073b2f3036826da0058f6146938042b605949ec1bd9036132362c2c536ca2c5a71cc101d5cb02a5e2077e8faba3c652ae870702ad949f2934a0fb47670aa497f9c94debca2e0f57039572980584fb4d9c03e93825d86c75c22bfbc0419584778ca4b3d886bc4a3c23b02f387682005a0f0bc282605bd60792683c6a7744ad5572e5390a3b1c1a8a7155f6da882383812d8a24000a294f4775a04082827c0b38d27641b300b1fe003ddf80b7aa91cf6a577d737583f2714c0bcc8ad9caf9aeaa475909cc547c86b663c5950085a20013d981a8b5769b72a253bf46656774907db11d237199ce7ce49bb195916984f394fbd57ad594e16ce44c89400cf0e5568d5fc974d423847919a503bdd8cd7eb0fa56491f5c53ddd6c2ce29ba8eff58fa31a3205e9b304b47e772c59e77b6a20032ec463391426c8e2da6d1caac757a359abcec3abbae77b487d5825bbd290faf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820032ec463391426c8e2da6d1caac757a359abcec3abbae77b487d5825bbd290fa071b000001a4ca4de60f58401629661aa56b546b7cb185dbf2e17461375bc398c13376407fab70db93351c14ac9e63aa6b17d146201d3646ac42524339b80e6ef95cee9ba6ae14d4593d9105020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040d2feb67618e6d16ebe8211df967cc194f01cf764c7111c38dbb3f6a57d41b2ded00942700eb655db073467ec187b2b8b7420c5b90d2963e21ad327cd79791907004040be63cd4c5dba0ade8124df0201e422ac136a1c6649155d7a95d5b84f37b0673bab72b0ab000f55cf823acd1e43b7dac79440c8dfc49caaee664ff55228d64a0d', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xa86e9154b9f2d050704b0e20132a84d31911de992854078d3fa61f1c724501e4', '\x000100050001004e44c00f4b0bf9c52615fc45af364479767ff00cbbc774024367a24e25b5faa439a59ac1989ba30792a01094a2c99569ef6c794d722365a7bf02801c1c0b24102a5066f109ab80b5bb78c010b16f885693a55a74a4c2bed1d3b760b69b4ef219b3ba17e6ca08e59903bd93057d24183c39bde30a37da89c60cd3213755c799f83c6a8b094ee98825763785314404170c5af614dbd901963941e55bbd585ba9d8a64777cbc2a7566c9ca24e97365560fb04b2b9503aac7ed0b25f71863e52e991c969c372db731744950a20424635786ffb3b09f39cb98c25422444f8e7342ee8172e882cb4ac17d4c76d207c85b111612d55277ac6b2276c313609924337c197dbae71806df0b8bf67c5cb565105358c87551c124ae97bb788c0d3463dfb11a24b3c47e7f6cf6513cdcbc3434b5bc6e3b41b80836ba20490aa34129e9125856105049a9940a64ec80a86a1f94cdfe847b5666e3f87426fd74ea5d4c10b9933b1598c6062890f62ada50974d0840eacb98b5215762108a4a12ccc32fcc85b478440b91fd82358401a9c352490122635b826cf0c2971f62438ca9b385bfa815d894e292a8542d5ba86e73133945ba9e9037e660e8d89249183b5c8a2b2c3730d2dba1e5225cc23f56742851376a236af875d8709cfff80b598e38c45dab1cbf97d779c16d19a2347687c5951897b92ad94302f0a27562892bfed35c588b453bbf786cbe70851a70f2ce81415c75fc87250fdda15ae38ad0209cb75dbcdeb188be7c20844e8b677653579416777846143156479881896f91eb8d8a652123a04a49f05719f5d0672ee5584d5b97f96678391c67eb2cca650512036e22574b970506881ff48389ec816e6b38c34f8cfe2c63b483c4b28490a067438ac0bbe9e352b3f8717173c6491f42926c589e2e3c4b52b92dcc568d542025f6c0587510aa5b76a80c9449850b71cfa024139187b1a180180abfab1a03ef499f67704d1d842746b545c435bbe134bcc968972508da8f3181ec0bc85b6022b680be80b2b6963041ebc665fc0310cf094db541b22e423da557817341fb19576a5dcae292b036ccc3084d3c10954ca6465090df8c7fba505b253a183b54620a7235910175977192c70bcac224d7aa99e8e36af0a14c0452cbc312b068bd059f824350ea0a711db37b797231ed3c889f03568a145673c4414ca79303107b60644b0e5b647f12d58d29fbba6038a2047303168c2e35146e999c71b7897ec6f0bf14f8aa5beb5dc83ae425b47203d3bb368e9ea1b5e5053a2ec9d3dc8c91707b51551c82a96b64dbc0a4ec1ab45353ae42053e6b06efecb3e8b45cb35ec7343829a62744269ab2ed8927fd8e84ae3517a33b1c42f9b9b20d46ee9ec72d21758f96c5b1445b4505a4b3c70302f04203808209684396d10c0c09772f04a86ff323f09fc24ee7776f6c71be3a0230f15af3a873e8fa2a92510b1f306689e817d589929df6756a1845f9dec2dd8d33870854221c6b23c92863c1684f9e21c3a642239715e47312bf7757b54f998e1e880594ca47ca5994c63999a5532a0f48939677a0085212c65a003cc4c15b145f2f486d44a15b4d37661dc749f2733d8cccfbb909d383590a58109416104995466f8cb5c2e5cb09e6e6cc37802dbf4be45f04ec383a7d4c455ca686ade4737164fb01d621b06feb5d2e07ff0f37b629b55ef43bbb616c40f86a6c4ce0c015edb0b44c0d9565ab4e590b7972ec60360c9340194ccb114a75e975ac0f3995bd3161a6b026dfb70531d05481be91c13426f711924fd718201782cb5e3709c384cb2105ecf0b03ad059d1282ba0f5ca099d14adbbb3d2e83bbc4330ac286a6d4550164a30300ed4b2a752a49dc0dae50672c14061c6a9c6717c072a0be697677bb69918f650ee9e1339eb32ddb50564b72c2fb479ea4556757c5a31d2377180452d0933cfc535c36f72a45331686f31dd9a2ac55fc51c2f022bad67e6b2ca6a9162937a327ae4117d8d81f0e3a389b4bc96c5ba956c03d29850845b0469b389337d792d86108cc8029eab474752b9fef796e7e066ed2692b4bf87ecd45b62528cc6e89383f507ccdb76ac4e5a32189c053a699f8ca3ed7570fd7342d1a282ab67985e14a5342e7b219235a71d89d2872189810b5c3a257552256b338c5db501fc525aedf602b48c3c82a64374f45b98d95c9896a1b19f8b44500275fb14642a604155a65526563d3c502931574b276a6a62b24ddc29e520b4a10b4209de28f020937d5d88f444803854327f0c81c0d542a0b2a8234586c8645104f0073917a9cd112b47dc97b17d405bf4085b79383796a8243862edc10c950460bc5d9443215aee07cacc2253f77e9c64704be45ea87b7631e9f450ef9f64aebd750915a4163b77c4877904cf8529066be1d0b37e4e369f5b811689c84cb567c02b65be78722d78184d4a035eba71e35d84fb568787b873a9770ac5be75467760969e7083563bf80146e65d9498d90b7e2b262091a7170fb1b780b4eb8666e8e2146c818bfa2e3abec635b13c18d0e68b5807b23f37338cd083a918a999742baf224c389e7a5ee3690875120d582af3045b6444581730c8a36a5c0000c79d06c5458db02a9fc557041931e2b4a1792a269f78ff9168dcf41a2c53041a05a4d17909c2263cba9f9cd3bd7377fd6b91b8a8e45b08847169517e65f0a427385c0abfaab0d879bc035dc0108385215360126db97fc1c5cc2d8b47f9a6e0bb1c66610a54594302af89264d2a2f462153e000396c444f9604626e43c19d35e13607657126c0e5a3d3ef816f04914f89279b8646e11e53ea8d7019766663cb49781ba6f518c327fb7cf1d8ba45cc710d066639b754ed0e142fba68cf379222b31877c8968479a854e621f1fe07e28507fedd6c40eeb80264657449a65656850ec970052154eca4c90884a264e95b2a2827e9497a532f33fac025877038ac2d7c4c4964b2b847c26a60ca8f982b8cc1764a0aa85c94d4de53793762b6cc49e110863b87c845d44973a02b628e1b920703fe0e24deb4714b6b914bc25ac00e2b8056c2e0788080a2c67d1455d0572cf0f974444374c1bbc937d53c9ae23af3e6900d1f20c97098fad40a93dfb593cb36d444a5cd0f881d7821fbb591f2fe75cbd8b54e8d257610563fa590f33326169513953d21b7272c87d1c694c62042a15ad6e922c97851940e36202e2a37e06914e353ad8946a3ebc91c37a6bd0309b1cc08b8f049f8b82b2a4ab0a296719e5653eedd7452681524b35af479c158cb98999a43d30a5a8dfe6aba6c659866281637b1198f0363f327ba5f9abc2c21c080874b33b2bdbe5ca8229695d81398ce77dc1b7a5b514dd40064d89c444884bd5d9ce0c87d7ecec615fe3a282934228e7644f2db506b86e7dc1992e2203a2a24722ddd48528537a89d5df78affc1330454a203b33b3dd1d24016410ab43b88fb9bc80bde719222bcf1d7bdb940b5d6303800bf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658203b33b3dd1d24016410ab43b88fb9bc80bde719222bcf1d7bdb940b5d6303800b071b000001a4ca4de60f5840c755b14cda4ccaab1466b24098799a8d2a21e35482176eec8181cd7817bbda3ea5a695fecf88c0c7881cba0bb0c56601d4059b287a3e69be1eda07155f912c0e020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040409cb20a1310df05c5c0cde062f5cc7ad16f2ba6f4a5ea1eb7dfc0edee63b5fde877ea74aec3f6a1288b8f797ae1d8050d5e62c7e50990bf72834adf983ae9000b0040402b5eccdda7cd986ed8e7948d7ad682483da4026331a3657b468286b3ac909a6a2041eaa36996e06b495dc35c672ce5665b5c2ca0fa155145c56279e0d2a00a06', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xac083be6da51c705564b6f03c40898a3a7f5c488ac3efd378ce4a65828785152', '\x000100050001004e44c00dcaaa1d127d909b8d4b1cb829838265db96ddb04b76c1490bf54fe3532ee388ad51044cfb31655ff38563673e6eb795036bcade914231b63660a2c6b958061fa87990a93033a10c3633c387a17bd1ac6987b92cd154cd2c495cbfaa7fdc80a970f050008d1907b34848b700319c953325c6138765574b2e71862c6d090160faa114c6090fa4a126c14c8fd76290d129fd074267cb6f15ec74e4684bb067c083f5cd15466eeecb32e84748162cb94dc636ac0c23773bc3e52848799c0f4da436b4d146700423efc0cd13dabd0c6bc33b369e96e88286bbb02217a905b96ef1c44ac3808174e82f76c59d28f597a3959c6cf20e9c56710588bba274950e42c0d5b637eff57d898c9f73e274c22ac1f7c458bc558b165c9972b489e16c553181a9949c8425fb96a070395d3c9e9f345b888b2aad5b584e169502e7a270f18eff985adf48c7c6b521d832c5b4313ebda5a5b471aba45607a556446f5c2cb10b719daa35db72419fb56baec97f602b907247632e84824c9acbc783a991c9adb8d1c39e142f4df55e17a1270e314a9aa68188885f28178de9bb4f3b0951c1c03160f784009da12496565b670a7e825339f843be2bbaa2117baf3096cc80997e16beb6c793e9f74ffbaa1c88bc93c5312a4dda56cc1b699eab9404cc57094a90f4c9a19dc1a395c309af6a70fd478ea2358cccebbfcc465bf11a2ebb8799686a473459c6560b1e861caa577b32dfb156288c53bbda38c129694775112a77aec1632962c7139d311296b840907379f0e687f40b4b6ee8ceb2a57e235619589233229c123e562f64f8437994cd75444f48255ddd174200a2b1ceb54ae7388f4decae7fc8b8ca062ec26541e5d935f7ac9316e02583847d0dc90d03b44f71678b3c9b2b56333c183449c9205f06e5002d79554cf29c48bb977bfabfb5ab670f361bccf6354aabc3f956a693523268685e05d6c994440a1308c8762286be1cb138568852c41cfddb3a97e3aa8ff98a6e1a704941b868536e6f266ecc848a3b9242a39650dc2764a7ba47e135897d934332e134b8068750008c818a93b671c1c46897fd4074bec48b3a800dbbd98a547b56f74355649031eae2a5308b8600c595224b137db570791425b3343259fa5cfb08bab4c4b83ed298f65a9e074711e8592e0b92afa9d3b2beeb2f7d6b4c920c8afa9bae9e371a69d8342fbc087bc002de6879e306ca5567453bd4bcf4472d2a022b49717a35653c2c092ebea27df536229742962401d069383792152bfb95c032073856a6bfd8f0cc36b9b16b043f2f2948e9550efb41be9b5a8f75a5793b7729734bb5d3f95c24da223f333b8e97937f3210dad80433001600633bab79988c4c926cd9c877fc2d9dcb799060884a651c83b9c15fb745bec82d17049b49089537662b9dabcdb35b1e9f295b2b0a9b91db69198a0854c41498f334cecaafdba3468f928653c6a0710a29256aaefb064afd723ae827653e9187b19c1b08508edde39787a7b87ffa9c3a609b97d239a1f5731e4bca8d54026b370fca11506afa23343304cfcc65d857abdb9844b38026bb43bba7665ebff90952d765709b65e74aa1ed581aa936bd8e59361ddbb9804b5881029edad67bd73556383e4f73d9b390b83001d45eae20a7086c5a8cfae41b0091374f8f3806547d5d788189d5adf894b251970671054a810ff067bff4c8e71b78fa982ec76d44c0a08c362b13a25b783a5435592f430bff063711a94250f4a6af064cc3716e380b15df450c931a6ce815b66855ad977652d9e8296a5c0eb80208aca608a0c0bc29083a7308b6d758662a5ba367651b1dd27e466b83bd4530673c4c2967241493560e32cb26b425c3c1bc4fd4530e2ba52c48caed31075df562a8a5b38be5c87749010f227a3dfc0398b24b9e777ac4f44f5f2c2bb841c7633a6f8ed16de387369a315f2a5407c5106c4c027d4cc579ec0b1747c445339c31333c1a3999257d3c7ffb801fdd6913ea38cebdf53cb10aaa3030b1ea5b82c3532af1ac7b0d4572e2648e82626b74bb4f816780b61a72b95c2552a48f5513b6e5d60b014926ff2b6db62b2394b1a248023421a19114a24948d3952cfc6891b13281495fac12981e01b56bc47e5bbc51842854d00c32603657f0f75fc6f88420654de2531cfb5ab51d9608934a5ba9c660e7fc5c35d060cfd504de303d4291bfcbe1ada0c86af211c0dc6389e03baab9762e770b540821a63501cbe4e65c8a51adf878c009a5a280056a45d092c72bbf57c6139bb551ee055ce6433e8897834c08d0b557cf86f07f39771583b71be7556c3244581357740dfc9317b9471b836cc25992dd61416abccf0c0293281c0e7cbb03a3d395b12806a697a1edf5ab5350440f0828f2f93fa925408661af408b32ac4c9206909ec6328b4191050b8086f9c7308eca2077c07f8d262fd6cb424db712fa6a3b53503324c42571129ba4697e60c440293811ebdbae7629c519fcc0e3b815cdc5542261409cb18c2ab73c445b4faef849467a04e56293c7c25cf13aa3d49740f590c8e38751916063f38c425beccea5858d4258a72a891b5f790fa2061b57d263a675c0130a8d49e4ce35c36f7dd2159b066bf7116499cac4a4c8af46657194b13a58f8c200dc9631c59ba4181248b3065c845531f9533e500c5661217471c1e9e5354e53439e89513086968ee7c3c35591e0228158f0885cd1800b682a277a622f0a84d133bec4f5c80564b75273998d0b9bac2366f9772b00b45a281c5ff75a265da700766c25410063d62c0c8fe03360f71392e04d64c470d42c59ccd882f595c132d50bcab55f72a52292a54e7fe843dae19caa07cb68504aeb3438ef3ababd5b66dc35b87c035712c46677c14627752efd328a56617519d38ea8b73bc9975e2c1c01f8549f370b2be387415970c201c43408d8296fb0c4e6474451f98dc459addad06637d5c58b2084a22ab125b4cd0aa39608614cd1a3b0b2f1bfed78c42628a87d833528bb903b05aad896b6008dba86bc2f8a702893440ff17695e1e52f8495baae66025d0b8594752b88f4c170625fbc771149c2239c5997d4f92ce5fba1b651054150a93bc3b79783bde1333a7657aa84b9c678b28fbc017f91a72bee0593f8a9a45b18cf2532249e255fcd9460f778cb8bcc2d8a350ef081c728278a48d46f96135dd19213c9bb740ca05b6e2c8c992701dadb4055023babba5bee2448d5446c8cd06e6c1ba5176b7d4aa932f777392cf81b7308141ec6baa4b935bd95cb5b7654dc22445d758f5635ca68da0927771929ab625a2a34cf418fb13a63c248585b17c0f03086a928a2d38971fff8a9f1a193ae9ad4bd091b599550e726d8c7ac5c83c0a759414f547595def419a5af333b938ac2186e6fe5eb68cdebe7abc053c376c2ca727314ab5a405d73004fb6b57c5c207f1b7061fee3f71073c4480f62cf63f2f4d4a2bcc4839d50d2ef2d7d68e633fff0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658207f1b7061fee3f71073c4480f62cf63f2f4d4a2bcc4839d50d2ef2d7d68e633ff071b000001a4ca4de60f584028b13c0a0b6c80aef8b4a4ad051df3c938d32e4d7f4b8d1e509a8cad937916efac9db7409c2290fb9c64ac9ded3d617b3e5eb75a468121864913bca12d42c90c020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040409bbfa9505b494c9be679bf93d826129df408e9cee1ba26c47c0d8dfc91426ed0ba381878f01bb1fbdfcf4cae4d532b25a14fa16826aa032cd4cc46f9c188ed0d004040bbb2cc272e3b274e6df271886448199c63bd41ceaa85f3dd36528f899800a9340671c786cb38434c0dff40cce4e263435ba118942e34d92556b060285ef98703', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xb0c04d7db608c0c32fa9235b25223a1059da21b7141aafdcf2e2d548600a4ab4', '\x000100050001004e44c05716c9f9f04e566b9d8e24ae57057933025f4bfc34fcc43ec141c6fb3232634490dad63adaa106e0877a12331a992524e3c3979eab60bad12bbee952bfa480d81660b4c492f98973cd785bb371bdeea525251ac009ec43b406b570633356a93af9064077992600d988e8d454f431a1ff391d851a89fee80fd7061821592f498b24171219db98ca73e33c3a187f8dccc252432ab7330cabf825dfb228941956d6529d5ea13ae162ca6025b4cd937484dc27e2c614ffdbc4610027a4985bc4692e0cb5304b0738f7b70dd339844de0024d0a752ac75458c1ba7d7547d0955dbfec1ff021195a619448560be89654608c590b96c2384a866ab3bee37c90690300231742928a3a2fd72e3b5a6e0979734b352c6edc8d3bc717f211afe645141c8455d2c3a19f605a4ec85a12877cfe380d8f7c6b776c79f93389d2ab83c39a3b8009133b1264c1058823c609e935a743250866a8b7eb489ced8a6ef8010ccab1a3bb7b642d97404b778c9991124793cb3d721fdf882006a04a9e8c7a889487c4e48b05651274e4c9fbba44a32275bf7838d1c548603117601299947965c7dc4f48a8a0aabb882fa19ab7f16088782e79134a46386858531d65235f7d8c7cec27190c4a90575898395107a1cc19420b4914b238bef90127c5824ae124390ba1b2b254ff3c5d8563bc3356c146870df4d7101cf97171366280318cf98aa425aa972c2808ca54ce430c1ad9e750f8c6b4692cb87bb3868bab3fa3023ef3eb80cab15d6a264ab00a480d74b0fc7831f9da611747cf54b542df6ba1932956b552983311cb0b4b1fee05412a857e73f96d1dc56266d4818695a5f027a679f223afe6c93913376900ac83a2794fa3194eb1a97d1338b25b7ea3a026e3c70c10a45419cc178ecc56828119eea6016d272eba865557f125fd29bcdcdbb26f2c632e31b7a5f74d59c82326ca13e997452ba952da97563c4807f447b0025ccacd3b040f4008a6554f5e7459805459617a2b88d0749ae0cb8c705ddcd5a105b0acc8b1485d8aaa536955a00acc170c9ed490aba2389f2e02367c78cf1842775bdabaff0707e0ea9909e55d6ae69649eb48d11181bb26cf73db366ef29e49d62c206462f16831cb9664fe9ca0c512340c55ce1bcb2bad2c22cf4a1cbec65140bb8f0e31ca5cda520198821088c01a6c8c35060d0ca95979dabf7bd4a346f33c885b4cc695c35bfbc5ef216620bc8e00388ccba8cc7108bd54f4c9bf7b8f7786299c67b2891864e8353c8f8c90661693745311f76c34009961feda5d300c84e02656e700c6a25463620a2c641ac1ee56373d6b9438faaaf44816969736ded3a938d7505da53eaed62019386f99d337e9435df1d145a81334017a3caa4bcab9478c45cb7cf7e9b5887b880bb6cef984269b43bdc5996f408690214875608c89179b87ec1c07fb9ba2b659cbd7a82077fba1ce111f6ba00ffeda9cebd5c639b2b5ece71885878fe4ba13afc65472ab316ef1533e661b8f96a9c3660509950ddf9151da85154d64ca8fd326e0158f12c272d2d76eed582444fc73e5bbc5bd6a9fd5431953bb04ed39ab41006f66a55529e83b3d1a99e084c1e38b0125ac3b59db1a157bb0d9d3c17c39c4e76a5a4382667126a3f6a4b4dbdb4014265c442c438eeed72366aee1508449bca6c7e127434a3e5f42cd46288be9fa11f41f4d4b859b33029e3ec9e8b6e7ff0744c01f391cdec819b32b394b46c5bb218bf975a6ef85b8f9aa8198335483b21979e2c94bb8ce745042eeb59df56a87d3a0925979cbc7d35ab6aaca06994a52eb585482ad1c981d4f33a9003a4a545018a8001f1f1a486eab8cd571ab1bf562b34ba7a20b432ce86ef6e99dad375aed022ba4983a4af820427a4ebf4c5021cc6eb33620db3352809b40cd89a0f2115e332ac031b3072c25a124671cf94610a80b915e74bf335303e7e4ae2767710e1238aaf28b6fa447af854db822a145a979af05476b5408b8225dfcf374bbb57b6e1b0c81f6b83cf49bcfb62c75d8355913c0fab99cc1510875b16110c62e5a6832b844987c4497c8cb8f4f71627305132f2a84bbb5347aa7c1a8216f62b5bbc783651f790062e6c45df2caa40c1741465e39811df8e8940e047fd5e206c5f10611408f54e629c26a27536a03fbb02e1ce178c663126cb8472b3778c6c867343222618386be100a57fb5691e85ae46a223ee1456d816d6cbb5fccd6a7e77c17039c6204498abf5145eb1b03f9151b45b037db853e66342c3637ab0c58301725509bb574ab869f56675e96c1817b8730e4c7cf05017859ab8693144e21bc7aff78a0c7885d5ffbbfb1d092c9046a95a493d022b9818a1254389e5d565d1bf776d3261fd7c45189258b0b73cf5a4b436b50ad4dd655f8e11329b1ca30989f959ab568033194317ad517a29aab91b1c757b9445f5b5c37ec23297063b940e814a710687f4760ec3396f9ea45fab17f2688b7fe7227b3f8ae7c91b137095b91da99c198a322a7c1c7275ebd219e3d6a08b0e00110b3af637c3ac3047c77568aeff45168037a2f5582db89cb5c686e5af13e1b99cde8430be932a3e63aa00752bad097690ec1bbee601513000585acc028815caea49e6d1551a3110cc36bb643d3c4c5a21c754561aa12abb2215d68662c78bab898c73649c13d6fd91f01318c9917282f52242789196ba43e4a2045b0740e50bb87432b77cc76bb3750947f6c2b76844ee1baabdef90468d4982ccb7bf4821befb2b35d83568898189f29350bd8c3f30290f2d6cfe28b7fb96c0581508af08a256383bc80f488b83b075291260149842e7a9416e5b0d053bd00a201592523279ab1bc509b52673cc904b6e6311e6316299d85a25e47ba6b2aab76871a376497a515b1dc23052ddc8c04a215d2136abeb23a9c237d43fc085f353b52d63374846275fb62d4b7add1184a2d0ba9fa847b3a291b8e07732394516a369f50f57075151e42d318feb733614a25bf37b61044a9eda3ae1d7921b8e98a9d2a527d381d3ca9b87853c72bb82dcdd82af6813df92017457465ba6b12cb68cc695a7f183c64b0a627718a7ff8933ccee9b24967230d0c0ab515b93cd8871c5ca9d2a6c7c7ec0f1f6584a895cdeb74750a777861e6b01a4b208411aa2aa156242aacf6e334234206134a5d34701382a49cd27200af8877d0b4278af579ddda9d4669670dfbb200cb9dae2a8563204860c784ffc8b29c7729b107a8891c8fbee84f0bb2658fbcbe94d87c8d452af445c24dd1727aaa99bd3a09f70a7cd5471cfa6a98c18b20021c56f95b8c85078d9e126551770b0528cec6f373c57906347c0f4d4a7d90bb20675c32dc1d15426ba07d3e6874a29feb8514dbd82a679fc267a74322fe2e0d0f979e3311b97b0e7398e19119897d893a19e9693217a2696047b7c8027bdd7542cecc4620db503012303baf5b7954c526239245bcb66d016026d6f3fa2a38d3a1e52d66a0f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820db503012303baf5b7954c526239245bcb66d016026d6f3fa2a38d3a1e52d66a0071b000001a4ca4de60f5840ab6edbca8acd63b9442b65c7db49fdcb198ef3f0ffe7a1c59df590ab2efc3b0b55a17999fa08a05079f1b35a2f59a42c19f0bcf3ecffd723aba2f58b8c43fe02020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040405a3ab5a560d1b4be1c014c84f9590a1908068b658d53ae925ebe8ea81d8562862b19e11259b80cfb2bfe6aeebab4fbbd1d6c02d16e5b0af85609416368a95f03004040bf8683c273e3a9f797430857a72912467f9c491dea2bcb0c1f79c3e01ed00185a726117ff1d9250b02e490245ccc36a1f4f98b2e4e820b7d2d6e3bea8ee61007', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xb168c1dcdf1784ee38c667e6f32b6d5ba7ac90b0e0c28092dbb35eb58e94d800', '\x000100050001004e44c0d763707490551070256bf1cb0b57545bbaa723d57c1614cee756cd0d0389e0ab60b0144c723a2693b6b1848c3d88d83884d7b93787800161ac3dd3acbedb9e99b523e8d3432856196b3c71e6a0554b60b5bd209b29e23dd1ab40d21b398ff6603894a63b732840726a26158659399abcd52318f202fbd88f2b8c963386632c682c8d915f2be5739f2b51ccbb1d2aa677c8984f9e3124098639a61094c8ba39dfe55b811751b1ab602ef503a5a9161cca303aa09495b24f1e34a0d2ba38c0a77efac320217326897354c2eb8b07d994e0c41463926ba139850209addbf17d257c28d5c7924b2bb732371a43da2c710c0cc29b85503c26dd601e7ac8579251c0926bcdb8faa147435ae44a20c0f8c369d22b3117aceb8661dcd0599cd76182b5a28f93b0ec60802d975df27192feba6d26725fb9bab8231b4482aa46b2439dc593498a7518a7b0c57881a724ac4ce10c2734ab87c06269226352750cc26c5947c5b6c306acb225902ff4471506e15c4b98b544f1342ac54086d11a94f361bd998e3a379421c35f3d421d52d08dbfc36c57a54bb4ca964608397c045c65a748f51b017dec819fba26dd8b907638a631c16f96597c1e06295b21ab2d814371ecc574c8860197946b8a700f9cbc7262a09b03411907814f9039ba3341f6858a16c129cf7abab417576d076bfad8983c4348a72a1eaba27614264716b699af5770436833fb373b67a4aecef5368233459bcab6b3b29f7ebb5fccca75535a0fe8c22c5aba3a6f961a8ee25ec0328594152ed6f99d36ac1c17c30fadf73b00f138f72a1663c5103201039b9c33282189fbb0c2b8041cc2276037b786c62c8cc1007240a97f449c35695513a25a8a6f943217b2584ab359795914b2f37d41929c1c690f9bb7445f85b79944505e7c528e62839089a297c116287a2dc4604e15202fa067928660000795c8c6dc970e4cad62197806483ecd55ac77cb60bdb24fe40365bef0c478f9604fb67b9bd17e4827827f95051325cf9fa54183ca72412a938372c2cfb09ed726490a09a79345a66f227a668103ad4c61543c4e9cec8b22a75d0c313312f4391821aaf8a1602c54054398c4a2920f80b4b8361831ce846ef5810c596b8af048009058977e21b84f101d17a471e465267b611a6ec2187ef203df68c75066cf45a6806307410012954908bc8f82a908fa5af0d12b7e625b3acc57d1192ee4420485d694c9237a710b9943dccf3b56115aea0e9dd39744e46fc0571a20633d9d23b3a1a57828b11c173c12c43a4ed38145d908bfc21b2053f6a1676b1e83eaacf082a83aa2445b5649d3c7ac3bb7c22566130884a0cdc9830efb0d09d7ace4f02752dca10d0abcba5b399c4c8a6622cfb760576c29377fba201c49436e25b89a1cae6deb606845c448707e424bb21957c70b0cd0ae3bc03d41076d80ba97c9518106bef30026efd92f59f8c6cc5c91e9334380da604596890e999a453107736aadb9b7749ba943765449265468f7e6c1b19143db026623079eb83c8035317cf3eb60757820cca72fc7aaab2411bf6a4426c699227081305f196460202d8c1564a1614e516c6a12503dec83bf2ae22bc36388974b504d9995f8cbcf73108c271c24f02db3856c272938c0375e645fbec311ce2ec281b940b7b99ffc05a9484e454b964a7cf50c1af8def93e3dbef8ec246e534f51e9eb717c00a7b9f3cd7c44c02c741554a79aaf47afd7796934374e9de15904449ea5a1856a1451a938bac9c92f13043ff79007590c0974b0753961cec8938304533bd2522041e2976c5225e9cb39c71a569618916ad25cc429823c56165b33c81b676ba7701e7bab2abec13c69968d0774a0acb7afeb287a7eaccf4988abf6864cf5c08c0f2b9fa8186f21a2ab10c731c0866b5614292c55ba04a3927c735abd23845dd1adc06123abcb09ee7a917d838ff356c8a9ebbc3c9c024ea28019a12025dc4a9a74b00fd4149cd087369b198c57a95acab4cb0c267da6358a2639dc41a7aed001399076a7e9c2b7abcd1839540ef5b9a344303eeb46dcda9d2d060e204a231797685ed613fa19c04e39aff57bb695d99a8d6913db6b7550e20e9289593e8b1fae1458b0677690923b5614bdc3b31617c13230c3283b776a54e760c9196d210c35742493fe494c115000259549af601f904381a9652f6fc98538f92e65a0c608587c55a44700c169fb199cc6575b14fb96fd9812f2a6110c6c298e451215e8c123f85cc134693d389733701f37e2ab113796cfc2ac8bb54dd439b589176aeeb38fbb176014889e6d8c2202a43d656b98c9f91483b615764493d3877beee4b97f0b661857ad1c80760483a1bbc8918ef3302648bda7f3a37fe59f02015bb8d094b0a2bbff454beb6704d5e42eb6488745041cb30c757f8774d0d41d40d6c52ae52de37577f2f7a682945bd0851b82e6875cb48eaed03be20a0b57c595421a89f5070b06fb140d9a0486c115e591bbde0c8310e01acc831ff51a7b7107703dd13cc9fa9af7fcb7ff16c2aff415625394eb0a2d7c443ab31537197a2c85166eae4c84d862be69fb6d690b42c2f72212742da21a8fc3443b695c5a40fc058aa755c2b975b1013881e2674d471ec0ac0b3ca5a7da245652c95872981ba3330e0099aa13e1bc8d73b47980169331013895457108b96fc1afd412046f7863a663b634609fa959b802646130f6546a999658237b750c07630abe28587641c1834e38702f0b9571cc8004d54c0b88bf4e751c6f05b87726a8901b8d78ec8d80d44a3d494a2a98c4d1c07d91445cc0849e2f4178e0b67518113c284c8cb58611ec6086e97946a0f44e6be32b6d54882bb74f32e3987a31bde8bb9e67ab4054e50c8f173b49190f3b81906c728b3a0625a4052d2a4b08b3a34433eb8963669165c17e4e3c891e2b3f98b54334428170b57f8036c3f7ab1025e75966588b8ea92869304adaf76be12a424d54ce86e96e417b6bede0577e14b4c9aa6452b550b0d9573bbbbaa82b84e6fb548c019f6f84ae8398abcb6050d6b158a44123ad92c22ce68b84803fc9a4362f523c15db897c318ab0d9c774a24bfa4442ff1749f59caf06252b71f0a11e527dfb03bb82d7cea436834387c449981dfdc6a032e96673fabda79061c9f932636a69a88633651b5fa88b5520eb14fd26a29e31c8131283de5397cd2b1f9f822420468dee98a53e23c43a12bf30872b2a27b1e2e8263da65d01c3aede9b60fb995b46322e44046be5cc78f79ca0a082c65ec4b2cc9cbf211c96ca5619ff0240aa347074a7acf239559d434fa636526f088327b2cfef725dd2600982c5417fdbc604394ad54734304e6c56942236f5221bde0666aaf4397da55978e81d422b8476e62bdea44a3f389c4c2b6bdc5a622255d49bd10b1b339f62ade81eb058d3e469b9f485b1060a203033c174af176d6cd5e66f6f889eb3153b896a8f890e368de054782d6b686883f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658203033c174af176d6cd5e66f6f889eb3153b896a8f890e368de054782d6b686883071b000001a4ca4de60f5840779097217e33e0ba5c444578de995d990d2e350d7fb6c774b9178f364c541c7ac47f1021578a54c3aa66a561211ba80c1befe88752f450ae6dd569c8b99c0404020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040d97a306a05a168e81a3e3b5465cc4ee560eeb9b4fcd6ec266dc99c073e343196d2d210394bc3cc3c99af95d400abe0e3bcf0eec392747b9795f1685f81289d020040406b0e2beafe92e814a1cf11d8963baf6c7c4a58786e969404c9abcb77f813d7501c038e13e795924296b82d91ffa248d88ebcd2e17242911eb25bc01dfc27690b', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xb2d881319366234bbf2b064b9f3bf46b11fc159655b4af89172357b00e8091b0', '\x000100050001004e44c0d5ac2336c64748cc42e5c9c776e10157f6286cbc2c7144c8f589bdcc4aca08dc73991801f0b2ce18c2a10133578c1b02bc2c071da91449a3251856bca4b4368011c8da468985091c67a381f547281e6cb8f8b9c13e67017c5b50fbe33c4b04aff4b6243a25ae0c9426de174331abc75f4c540d056660ab5bfa014cc2e8c57ba1c4c5356373906cfe615468076a66002d05916924965850dbb62348c4fa9a8001b3119bc99f80403c347582f0b8ad95d20b53361fc0fb745801a0a29631fa279cb4a01df734673a0258c368ade1f2be6e558cf882242bb01d6bd517a80ad060066a8dda99c8d8b718474c9e311090bb0b7ddca1fdea632f58a4062b6e0bfb63e356aaabdca0ef328db34a4147e8b502e424f111870a7ac755e94326a0bc5d0009ab977057d597938abd03b34d676c014cd6c71890bfc8c09b4c9b2a8bd45f5b73c2074c11d5601b6394a554e700bbea491187ac33c35982734b4bf71252252da5f8465b17155ca371ec178eaa907f9f12b250caad7ae3ac843b3d6b12ca2d7bbb1b9cb477eccef351af4683cef0090d66488e89eb9419597cf579801f985212005bfd5885a8536b818054a6ea26b2dc74077b330ab1a0d0c9c7b5d77c06c0ca0a216bb157623e32c575a4a1ca62c518a5b985eb185f009bc2d38dfb6a319475b14215b74360907296a933d6a119c67dc627c917b84021b07438da0e93307c2db41e67e58fdc83911a956d041c0ae265965a89077b376f1af330d9c992d6f72d589b9727e850afd941143b5cacf78854d9ce449c2e17a8a5006b3f68a843da262cf5db939e470d056bc0356a763cd797bd635775f58067c1a31a98468d20086a00134123b217b030c02856a38b126807219a86a7017a0b6442779d8496b6b1800414c56df3ceeaba0df23b5c9de53b4eb9b4eb01118ed2699254635a932d9eea98762381574684613b362be0a07c7b3ae82b2a90cb626c79b0e4c08f82e70b48e3a9731571548b45a9f11b7efa4c25c90f3bbb481eaa375859cf86f73e963bcca3705904fa619f732e65c59c6179240da130b5020b17609e3a70accc5bb6fa55be1e69234bfa7ff8b9712876c88400a354e8b082748b02158061f203ae15677bba6c82899add7c65762aab1493cd04925d2766ccd1db27c23498c3b06d77457d52e2706ae61b3f097eeb072bcd69ae7d52be1677c6708a0513cc3ae83bcf5e4ab801149c726a5bbd198deb9711616b3c0fa9950f4cb1c5bca2f3057d94114c35d37d7b447254744d35bb6ffcb40effe941abf99e6f82660087ac225c80065a364ea5452d0c41bdd379baa6a42e002723190634faa58a252c6f3466ba756bd137be8b385fe7283222935525d09531a1ad92435d54391bd4f3cb3ff95a33707586a1678ac82801714fdb849e4ffb0855fca4dd443ca1b1565f6599dda8916c9c430839219f266c560445c02491789a7442630f7a01650027c22faac465dc4c4f585e74d8c3d5e44cb147aa265301cfb8032cc52970a47b7f0c24848aa60aaabc84bc1cb916ac50c05d1d4c98fda5a2e027baa8715ac590844d386d0eb9411ca63f6451980f5688f7348ef741cb6840bbb61768a722a128fb8aab3a34b4f25add170785492753d7c64c6dae91032f0d792b7278cfe152c19538322863e8aacac4e5d23616ccacf18de9790da39ac19c397f736c7be63885a1cd547bc345f9f87c1c7144c018ca01dc0964dea9a572d097413354d0921113f84280cc24290496b59695d101c952714aa741831fb910b93bcdb218111d93ae64b0bb13147b89c5289a122e161a3e2220a51c7a5494f4268763bec7a69c0934875663aa7bd63a645573d2718b764cac43fb707408baf6e9c9e16179424907cfd21d59b6b38e4261a12c5ac5702eba84bd8e32940d3396b645a643777258f39a083941183c40c69ca91c54858408218b4179d8149ea721a7242590e59a5b4d53ce93c200e4d209bb4ab844511da81acf0025ba8c04c2fb2ca1d3c8761881927bf64e30bccc5c087d419849b3f70a3b826f16053092c3ae3cd85451358606f6cc751760f709aa02354d647054a51b03f53588955a23e6dbbb6d647ef9ccab7182013b9360a0a66e33f02eada374ea932e495b6150b81223b69306da574dc46d3e0c6c964252afb30e4f896f117959ae350c0013b2db165c3f215cc131b4dd462789f352489c3b7e881d79079e73d19247b6ceb3436f9c7b1fa82615587cc7fa05ba99b812ead5856b9aad88c723588737a564b459c7c035f179d88a73e602ac6847679f98620648b2a777b8d11a16d8639a9d5444f5261870857c8d46b347c71c9675c5d0a29c0586b6bb10888c2386506a9f584121d5ea5ceffa0796f2061a0a09d6f44a77b8bb15134ee44483c5571494e062b46023b28b1b884057e210564c044318714297ac6c17b956c3b44d85a55da8641cec11627a2499e796618c7441f453b9ae87acf2da7046b08bc2f18e1918c443110c734388254049c42439ec716b95e09a17806624093cd435a7ae41134fc3c36a54c900b25798158d60575ae338140a25420cdbbf8b550f7b960013746de3731d1a884869c91ea5e0c3140646c2c65494d62a036635f37a00ab2a6a96686d29970fb580607df1cc8a75c606b7ab8a56b82e8846b1d05b504004fb5800bc0063b1699e166aa244a255bd6c40bca1997289554f399080e595cca2c5bc7a1ba1d1830b438e72c502be005b72ea4a3e7c97abeb1dfa689a046b81264c67ad9b40d2cb69eee2bf23997ffcd9ca2867554ca3cd4ce785fc78cffbda4851372ed6111d0f356e5543612905b1688533a6b13ea84b5822b115083b1e2fea9f0d90b17cb46355b692d80889e909cc5d069160f3cde8457cbd36019aa7a8e0cba53f6987606926de5187caa900a4e16032028488ab62a9fcb405c4517e0538914231644a45b10bc628cb3fac1461c1ca5b405cb257fbc731c2701d37b158394a5d9ac8bf9a0a16d14785f480f848592974bb69a1a7ec1643719bcb98196ead25911dbb7668591d0b97069c342bf3a57c8800af746a1b765aaf771100cd1b88b6e77e103ba74a313573549378926a6fdc327373c7025c8f7953c21642a284c1005a16a4fcf367114759dc35b32898654a7912f0e61024fc20375189f339c877861cac5b6bc56941bc273e61711ad3db558642c354d35a2ab3a0de1046a7211f7f7a0232c7b301f82b4cea06ee999bbfd295ac503aa5bc0fa53619c9d4a8933b80255983a7c46771d8007f8021151c024a5570c5625506d9b30a371f02070109584c354b63b63583bb61ba92536c2ac1969d02632139995515cb4a84318e4985829309a93f0b9d2b96d4a906319964b26cec4606d297d1b07eb90afaf94c07117c4fc0865ff41ae344a2c0f4f3b4d0a2b24fa4701bb2383c243a53d88ed0ed23209ea2310a3523658a2ec431d98c5d8bac1177d393e54e11cb2e784f1fa7a32e28f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658209ea2310a3523658a2ec431d98c5d8bac1177d393e54e11cb2e784f1fa7a32e28071b000001a4ca4de60f584011703910bc353db31630bf19020b0911a8e2c0f03ad9c275d371975ce07f36c0276033186d9b9a4e69b3b5f56653571584be95a4623ed988cd3a4be95f35e808020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040408311480cfab1b1549bba729161cd795f378d6baac9b04d76a4fef81aeaaf2a3c5b8d8ff7a12e5b58601653eb78a59d9cc72791361fb230530bf476625f8a2a040040403c7444c8a5d2c0f01ccfa8d7c608e775dff4646dc26f81955731408fb569a0094180afc9dd8e57e11aa89f79e806f396894defee74da010f64ce412afa17f00d', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xb47fc651422290630298c1c039ac1fa0e8bffd53a3de3b9b8af6302b27f61f75', '\x000100050001004e44c00a2c9e470894edb3a617904a5049ad9e04c27448875ae829fb76c494b8555f26a3dddcc7190089bd1501fd948fee5468734b4b68033a70582939b62855620a9554ab53572fa2176d2e578256b54d1f626258a5aa01d7a8989b45c97641041b3de35ca9ab832d3ffb6403120877f3377b988e5b2c2c8916078a264682e56d10da324810997f495fb886b88131c20f4293d2a01fab1528c5e70a1fd72b51320a5e49683bd78d9e7a327a990e8f182d4500a0f247052f1caad8d0bafd331eb4527639db54b05731da471bc779c850b91fa29991546352a61649a2d44e6a9b3af1620a1f097905a4ab8e5aa145abc7f9b2cc72339ccf842c83ecbd47785176ea3eab396faa2875c4e014e6f418232635489488b59c62d9620f0817710b067ecc982c5af05b41288ea79447eb1098d2970aa0e18ed80754ad595a680c3e4f5514f195c7489320a0704fd8213ae8570bdb285ec3188b87a59d948a7604aaab85b803c860c91255ac2a23c03126bc739c9463702288c0335e38258e6b38615b76fc06c0d5c4a488701174c2698a804b841383a75507f617ad7dd5793ea9ca092746da837367f71b6744242c321cebd6b8b5636c4d533f6ac751d66c449b8581ce237f90f2cee26ba7c864b60c7237843501e9a201b9b37bef6794b71bb29e10c229a78d66a903e9596771b1a15a2882c6d77ac6d92f3a4902ffd6168030abf7c4527f7074b1ca2ca66458a0848dda300c1a037583db3935c1324a69173b37511a6062af2994ac277632e31882175cebfa3ef846c4f82a594de3c6cd321d3275487be65d2bf53fcc6a52275a8ce8d17b99f92fea810118bbb974e0b044c14434612ffc332bf9a69e89e01cf2d00ba743cfe608017fb058879549d3a47db87c586958a9758a0770bc3ad71987118c8811278431e4304971ca77026b26958fd412969b9253c4abcee3c2c77d98bb5974890df68602db90b14b0a466babde3c0e1dd23f867b48dcab9ae9ea77c37706bd212e9107a071e12595401505b71057b0375aba9ef151267e345861e61fbf4b519428b06231c2e941314ef96f3087773c212814307e18f478b23a32d571af6da13a2e689195c38e4020614e84aedf0bc5f09b9e81b30f09155c898c09defb351172996fa2b9a4285d6f433148a5371b02c8d1a042ff971af7211151222327822427037b757846e5db85265328d87157620908866c1e56da83aa1987517533a109af3c22455daa2476ea8a72d1449647c95f633b0dfc0db1944dc655aa4ae37bb84209c546bbe6f16b233554ece344b299af3c139092a7bb7f907d44e39e058877d98a297f559ae7811e5940c8bb8895f1f03437abc223faae56331e8b1c1c53bb12acba8971b1536ea0822e4383105357e9b758d09598d5d1264663077617a7570c79c313ad6f4039a8e0b570f072d4b56e3165987ef8126126646077b39145b59a7512e95b171d98a593c50a36330b7bf08dd3129cf99454df409fb0cb2794e84f7b765ba5a224784c42643b2b5c84c05a8384f9e8114705c265365899282d7f192a844a3d88d3396641923c335c39e741aa97258166a6b30b0c7d12c672987ded381fea40805d6bbbc4f279be7b6ecb3a0d6e85c4cdb8d210a95e0d6441e4db275b83433841fd8fe7e76ef813e9d78eb4af48241931b58db3f2946361b6b6ac52af27b4a2a8510b127ccd4ce1272d3dcfe9a5863c44c0ec13694129b2408b93a16386efe72482327928061124e7632f8a60d75b0e1f452980cb9823a96c6aba3debf201ee08a9d00c89a21ab00318bb9080418cea133b2117590a77cffa7b4ab995f32450a68022bb8a78388cb3ad1b7d93dc2e8d846baa73171e70843c84b0def176f1e5a5f1d92fb198c5147c51b338387e63c08d452bbb29a54b24164f0c70a4849321f669ff1c9f84247feb34bebf9a4e148280c301c99fba02cd471911e0156fc454682ac52ce23885b24138eb9e04757388529b364941b0a811c77ca3b5832bea268ccd72af416a91777c1605f80e9d00661dfa7bda7cc08d0c01cbc30fd7682a63d93e72f18d3bf49ad6135463f500f70491f45c2e8fca5442f2546de35f776a97c1e9b9afb1604d5bc52aa11cc708b9bc043f77225e71a61225b25dcdfba4c41778cf765d2a1951b8100a1d044400bb2f9b49cb7ac36fa3fc44d6c2198f1aa8caf0c272e27bee05b11cf0491a177c541845725ca9c1376c51eba3e171427173910814041a7c877e412593b1c8950b419229c1083c64c6ccc69f8a9a13475e5a33238a10196a47143f5a1d1d13b1f4584d23784345373f16a6b8a285cbe3893f6cb5cdeabb8941e392d23cb0cf8237ea96816eaa82e5098663e6c484848b4de52398c5ce3e22a8c5e1190d1414c48baa68e001057c3615e8368e504730367e5b8239a87b2937538b96a95baa76a1b70bb9272b1e53db4f24525f5b26b679998f16a4be9897a920710924888246a4ad22cb53c85b7cbd565a836031c14563bad63de53404a39893f0d039b8521e998c4553c78898688d38776ffcbb3a6cca54d4c974e2c996fbc35830a3b4d825834e257d598467fb7c60996b4df0f10ad1b6801432cf9085ca34b47e95d557d47766f1d6cf191012d195259ceb7464526f74f3876c78bf70869377713e77f254f390701452aaa6d7c317c59b0c44370b291f1e0bcfa6e9162361a74249ab5d147b32d34cd14b4a73951336f672085782c745c8ae36b1f254843e446d19656be7944bc8176f84e1cad240bb32215de705719a95c1d93965c3828302158a66d57313d6a5cdc2175bdb9327ac15e01931d5148544591856d2b14a51ae2be98bc57ac39616a2b73c1ad6357734a15a478031d0245d09e8bf008d391e5b914810c066abbcfbe50ebb0052cdc7157bb15b6e22934178967971359b5188ca45ae319755b5a71cdd6305a9f41a33c1021ecc4001f62be1536a4d74296b660509c42ea1d20ede821423757c9423b3b872cc07b98af245a7cf1b2f206ca905dcb3d5706f7761a72c291199295e810443e5db98a6db167b874d1a44bf9c280cc4a332811483ef81b0aa2c83e70b097d5409410071b3d2981f10b59fbb60c96041fcc06df1e15c75f3317c3608cbd61bf046228e169524047e901861f3ea59ec361ad6a3c4581aa1d734cc15f3c31ddbb14b9822415bad47088cd506c006731670f94dac4437c2c97ad0667f9e09845b473d040bb7f5bc592d88611c679221542df2302cad88195a3985f9a028202687de51092d29257ee18e11fa4ae39404eb758b49d077985a601069900dfb7ce6840b4cb71e22774eef732f71f3c3b2a69d7d2320126360f19c928d63ad74ce3a689f226d1540693a9143e79d2481cbe7f5b02ca6d61d2d2a4d4232f5b81e71b90ddbd217a3f2a1d0babc78c9e24c9a4ba0d66e534efde6997a9561b46520ed7bca177845f5eccec9bc5d4dfce1b91e129b629345dbf738bbfcd6649c5e51f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820ed7bca177845f5eccec9bc5d4dfce1b91e129b629345dbf738bbfcd6649c5e51071b000001a4ca4de60f584012c240e49ccf488466e8df483d27c395da1aa38a7179d604f646a61de96cd21d7139b89aa33f625080877e160d5d160be5df312711cc2520ab327dfc36aa9b00020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040b03b51e67965907a576a6703cc90b5c1c2bc388d56f4c7459ad5bd311fce3a8109fe21d8de39e096fbc8888d92987efecdfcfb33473d107285e02d23df226107004040b48165a4cddb0d77cc244a4f5ee8dfd3a06643b5cb77740f36cd148dea89af230421a75dd36ffb5b0d7d6576d072d3b824ed0793e94e1df063b510b6d41ef602', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xb495eadb981ac58ede15007534eb3e20765f3c7dbf174e2b108ba5d82bd34287', '\x000100050001004e44c002740a7512a99da900b26cbf0e7a385b926f1d12b3ce9a01115c7cf2d538415189d478822d485a5575706555392b641852215277885aa4318985e3c981a8970be40318a31443a2066fa00d250ac820b67c122b8066a85414c02617223af84b5f836033676bc1e38a4a93e5741ba3c8491463399a74da0aa053a9a057624d32c27121955fdc5427dcb8922cc13622b15dbb4280f6db66129b7d9ceb406a45b75b1a488dd28fd80335d342c566297acb71b71c8b6ed00b4b0629918e08273e872ad027224d1785726bc047b668b8ba220cb740aa786ea93a0161a908925a6bac74c0485ba95625881b226dd5341aa6b23039a88fd30b83141b59071a844c3baed4a8a825e8101e99aa30f9c02516764bcc0f027b644547a20844b1a205cc2d99237ec48786d1183ad59ba40063c83841764781cab892ce445b5b5963ecb681d7eb59107917f71999d8294c8843775f6a4034601ace61b3d9e7b9a8747286948ce51c9b427798759c0faf3a4ed663c5d59c862861130a8b45009c3e8b63243710c5eb49ae0c36ba42fa92618a047e7659c98818beb33c035acdd4ebb72460c73f5299d653010c5b2dfee41242e50d54885d13d090610317aa3bb6988a26c0f1c6aab0998642157e102e9cf339ed1a1f4af05f59e83fe4553105d662b6cb4dab84167eb50a93c1a69034a869529a7a374da7d633b8d051e45ac7fc113bee938075e20360aa1960a853d1cbcfd7b4afff053735221eb409cd38039d7b25989df12e3af2a691586b6dbb370d255080dc5ce1bc56f78955c106125d951f0a7456db77c9f5409a21b69ae5788c193114a35b2807e47fabc738a780ccd6b13ebb19c8dbd0a2c8d5a8533457fa444d4cf2cd2b63c43ea24b16941ab28b936187207db8b311f189c968a6493b00f8a052f3b0805c87b06d44762327076f0866fca5a45f8acb2d636c46c4a1989a487e557d1f5c5e54a09065b21fed057a9fb69980186cb8fab1eb5928ae75ced25b53dbd95f6cd1bfb691c2924665d399883bd60ffd7621690b9b602b36927768bdd986b3183c62c7795e368ffbc884345846bcdb5e5fe804b4b039bd97b13c93228e660cc84377f186521fbbc277c547bba587a7e0bc50422ac3c14872721ecd8c03b52602bd1043de78bec6ac27e33b3ea0ec4dc9303c86aa392581366ed676e472cbf27ca68f2a86fe972e1e3a5add2213f7d5c1c5e2033bb1c14c0016aaa9cb5f1990fdb414ee17760751b32d943963b71892734309cc68cfc7c55e77b2335bbf55074d6a12ce5460565bd6cf54b9705e82bf7c9bb6bbbab6776a8034f387984784fe052f0cab6444030ed39a57bb84422f6054a7fc5673267b6469624068ba2c8523bc4a98d1eba7e6d30ebdd9b09fdb16dcc7805832558b747dae736288220f6af65443fc7be66c94d8886780b357f9ea22b609603bfbcdcd3a4e41a406a2f7536ad36822d4764267353bb801e4888cd9631fa108305475974f3c2680c024a8d62939129bbdb989c3eb16ac344a685908b5079cea954588fa38f7d49d5604af9644498b5b6f276ab85465a2d33acc150c5189e025bd20b8d8b0bdb061bc96086fa34b730d677c7d58c118b037b2f4a095d4a46671263e53751e7c49d48a093778b37681f45a5f8f437f79bc7f670c143e952311fbdfd10bf76e47102e3f35630ff49b26d476f12d2292ebd50dd916fd121b35a0a13f44c0bd3033819a4b2fa169a05184d73a4a4229438a938420a8888a93be5714a557b1a04d5c962d7cc36942b10feb801c13271af364f7f1bff4c47f17d42560f2032c78c30a284ead22cafc47b6e4c945e088a7cd50cb0663ace49c6b28939283a75fc08a5083880e8d076b4871ae10e15d9c5925a47b2c44e7b14dfa54e7990b3ca1c11a61cdb025bff48a0b7723923f438dc7c84448d503592c42d5e84b9c471f14d804bc294212d12e6c6b3709c5ce8a9b565ff9790fd740a2d0469c2018c85183c604747b10687633750da7bafea6bdd9d13f63372e50ec9c10ecb4d58909b8c7064d41c5fa2122d6806191c810ebd899c67440d8eb444d232ceee15baccc48d2d8b8211baa4d936f4b060dbd053683ebb304d9856b414252646925d48bdb91933a8377706a3bfec9c95834c0fea209cdc8b40efc57451a66d4c45ee63aade7b1a028d9457e62b8b6a846b78a39958180924a50b231bd7fbc451968aaf951a5fd5922cc12a99e9c4b2b2c839883c2b5f2bef26689aea14cec926bd27835a7909d1f124e268a5b77c58b187443adc252aba164676450c4f0cd778189a93b4d8a49ca721002d4d8b5b720b97fc411952850c4ecc64ba00a4f32a8de6019cb983bf0097b12349f24a2c3f5728df09c61b3b692bef670e2880cc007c47338297e9b673e28aa3c9b39543b1e9d27226f2844a0d75b79c483952c24e8b968ad320d5f7c00e45908de0b64aca753bb6bb2a5448772a779b9e97718881848e95c11a3647bb61b382b0ddca20e90b626c3fbabf125cd5c826970593427638bf5c46bee6a58b5142199081e4a05522e16910432059f01b1fd20bbe9dc8c5071bbfe32c4df671f41c7110648544b551f8572b7956057f1b26afb81845957893ce510cc2ccdf1367c6ed922247848de45c7f3d15ef3a78b160c875ff7bfb8b5cdb02b732cfa7d8020cda0d87cc0298c1203cf8ac4adfce47471c47fd1e32c900c9b2c91806aa989fef750503b1d530727c6220c17cb8dedf5708c89a319258272b2801c3102ed004bda8874f77300e9f545e5f55583da71c4fb195acb4d16b67dff8b2d4e93a7bd97968c25787ae86058d0b444e745a5e493655919e5d8a66b16b95f5acbeeb44b0eb0102058b5f1e0520fb74b06a52839802ad71377fcc088ba6b29e507b832fca552859be83b589ac57f9e35af9ee4cb1516a639a2a384a369aac1c7cc36c9e4875b6649b3cd8623ba122dd7d951da098a72a1b85daa1651574f276a9a71967e6cf4310fb5b2fb943ff5313445f51431100724a0703dd585eaca035aba1fc7041e9ebc3f5d59bf7e1a6d7e4272591c094abcc04535a7d7b66ef724c80d08bdbe341102f00509f54b4becbb4cb421f9ea7ac1384c07a078456229f8914e89b2033b83adcdbc7601bc38c3979a84f0101fec356c9127b013baebd72fc7593591b2536eb9bc7e55accb5264792a65a2b1512e827a969a8dcde5a04966a7754c09959bcda49b297955a5b8674eda2784496418fb36cb94e3529c219cba061e800433fea1bc9b79a9a844b27b5502bbbc3f4d0550e5f89a8e7c6c28d77d7c08b05e72bef3bc754252c779040b9e67a0e0e16ae1477ac578897d837b3aab585160ba9fe603903bee93ab0f5e28a87cf0ebf02ff7dcbccbe6a626212cc6abbe2574dbcd1484a1bcdc341f716014e2b7a2afac9a22f474e6cf40af2a7c51b40dc05617201a4607c22276524dabf28d2d3c495f3a23eb49d2bb3b5327140f1d72dd55ebbbf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658201a4607c22276524dabf28d2d3c495f3a23eb49d2bb3b5327140f1d72dd55ebbb071b000001a4ca4de60f5840844eb556d66fa587aa74b81d8f219e96e3e88b86e2afc0dee6c234e225d00083b4e94402f9e6e37c167c6eed1e1238db6ee286b3847bb4c55b768d88f7778f07020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040f2acc519f2c52ee276bd73aefec4987d490dfc432f895b0b3ee8d68a130d9911e7e008c985473980620b83043886a5440893721a19e4ec0462bdf48296cb620c0040408c4a5dd1c3fb78965dd77e3d84d99d25479c08a99a1df10d7dc0a18945f16fe96b3c3370c2f93f2f61931ca4372001fff8853ddd1dbb9732902fc2acf567250c', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xbcf7194e45c65e7fce3b230fdfdbd8a463820ab1e2c8c3c310a0c53278987dad', '\x000100050001004e44c01a66611b7a737a218619b44bef475889379f08c569e6a4b047c32bdbaac2db08270e9919ad8c8c01f328cdb4bbffc75769dc425c7243aaaa41bef2a313a20194113c6917ccd7c9272c626bb72acbda820289d8bfbbbb230e6c78072c1664006de8021b3fcb2c189abeaff6c558d86ab3ca1c62a14a225683d147b9ecd085e4c23043f7a2378172c6a8b12dabc89eaa3ab4e39b3199372a0006fe5741d3809a16343f0b18c9b1dbc459d74b42d7621d479da7241938c33fdaf1bbf2207651e8592f0a353ae61388211762a3ba3a0337beac94489006a6a7705213397444aa83c696ec37839be4b6b5d07afce126907785582322eb21ba0085ba80e5c2f07423ab281198c4422bc23ad00a0197e29c81c3ca512cac59e6857a610ac07042182307a8b31d2da293e0d321311b3fabf964cf679c73da9b6c90c01a973940901f866b9d14e3b992318ab28b887e104280c887d7b0b2cf42c89553a94d747cdc799ec99102cf56011da760e9bcbb046c6742ea60f4332138167658e859a37b2ecfe82ac0166f6307c6253ac942a5bf771a5268851b8ff16efa8973adebb3d6a5a7d85755a9f5930612b197fc08a435088c4270e22c4a5613861d21b9eb931e0087b9d0eb0c001ba6fd4952828265855c09ef7a80f9e5c247262af04c84b3e29958f0b6b856a86f87a547e38def90bb1b64cc18324a42146a6582a428e29d38db5b0be94cac22071d5c6b6f3799b200674cd74fb3d009074272cda664708854d02715cfba7a30984d957c6d56a45014b559397816c0bb157aa060629ca8d0bb845e67a0ece06884597448d254cd8c849c4551d7b0209338761b28a2ebf1493e7cb7b328cd64e555bf4a196e55632ab7a570e73474858f57c352cb3ca8b808405bc283d832576ef553ca24199ff50b1fc39cb299173ee7346933a8fcd1930949b138641b03b1922f1400c1908013269231a1a745e2c941f5a596989147ea3c0a7c68182895604503c6674055179118e2768e1907a6113a27ca47ec05759c815e3b5444f9b57fda57457592864d1917630874201a89a0690f1320516dcaac92582654c2474a070c88c0aa1d047cecd9281a23c713c7a876315a725908070801190507874183c2d963c25692f7e52ec33a622ab6272362897977497281923b85ae9a5b0eb1514863707c351c5d9a084797ea3dba5b1e93b68077fa514232463680cc4b133529a2ad2606cfcd75cce1930c6f474c8218aad9363b81a86dad39b79e9b2e86f1001a501bf1d07489e5aba85314935b3378c1acb3cc9fd78940ff13b1c7d89093ec59c0616b943c2e22836d8fe9549fd56a7d192a6d34432f405c69354310b48fb8a7bcad293a53f418c059823e2881333530cd178840ac4f15995adac31d5a18c84f5297416b6b834116d162752307cb24d7b483833c5f3c7404fb18d0e49bd5e3aa2811be8b17756c672d2b30513c4577d9686ae3451c916c26eb1a0d3b56af8b115fc6d97049e95b05e49a193bcc05a9c66a64454fd6bcf1f763b34acb4cbb16d41cb879d247229b8cfb6761f874b3b306163baa2c10a042ec2094733951ac9b1169db7f7d075ccd4bafb7e91c615637179c599d0470651b6c7706bd98898fdd4ec98123cc5e2dc64f451a1b8a246d65e484ea0f1ed3ba2f5a01f50bac67f502c327edca6e022b01866c7dbb37f18d4c2f00c6283bbf08bd53dd021b1a5b0444c0de392226b55c74664a4274a4ff5690e8172ffee45abc850ec017a8b29496a5837370962c3e24a9cf655e74c330b4f64e7aea934cf584d0c45c15fb0064bac923e661466b5dfb2229ba264fcf016e6e35361bda6f8a360eafe78fb9f0b02bb28f2710c2f76cbcfbe52198c489359a42c629570ae4cf78bc332e47662cb5bb1ab07a08166b7de732216c22cba598abb73061a19899f02ce2771a7ea71bc1b313dafac4122cbb756c5b90822c36184c7cfc4c36c31ab9d5bb1aac360610b8c789302e670d7a418d781b8cccc88cf3f319ea2845d0766ff6212e1cfb62292244603a939b6bb5005258f4054781a43ad96216633c00bb9aab61f94d41b038d2538a5b6588841b7d8b668f86dc5e51e88ffc750220f8c7de03ba244b67cc21b0d1946ffe1b354f475e7c1b2ec6526e16a34bfd8a66431c2d0caa00fca51b26b94cf7c3270ce21460e77896630110fb38654ca4a478ca532caf5e793d79b2763fbc2c262762ad52c13fe56bd796926ec717da299011838e22046da9bb301f76bc8f22b787891d0378993612917e945a1f91713cec5e830bb448024789ec3daac18cd0a8236617ccc80a236719068e438a26785806547cc6304853462640445dc986267cdc23c532584920774abbb563f8537eca1d4af241f3d8a2442a78686ab29997574bb91fda2858bca9871ab389c4d4a3d78662156a28623802893319a2e75f5c8a05263b1b67f271336b4915e223cf7870f18c72469a449c421a97c61159f7cf6f9ca4382cc426d9318a2c9d7b63ce5b85b6e6b87a54f3cb8c6ba812a8862ef1441ab146c8d0777b22bc2509c1ede8231b7307d80b3cad918ee0140163f483fb10690c2453666596f8038bda48b4fd2b1bd17578e701c12d408baaa94f967a50db0923b0ccb612124c8430145c935e3c5b3ff5b1aafe94b3ac574c1ccbb547c34061470f086202ab5bca6182261a2c48ab13576879c93444a50e4a2f8e099b8a02942ef81786f01fb666240a958de913a076dc3810bc6e047b9307bb4fe99a197a213bf0742f1d145f03067dfaf7591a742164a723af2ac1d5415902d43fd0fc1e10114ea41b4ec6253d6e52cb0520afb295214e623a30c69d020881f6d939736b043990adb5b4cdbbe5253313876de244aad8075edc4697c1b746610b6c1b2e8a01127350acb565bbcd4764e09c511adca25dd47fae9cafd630a87353311f2a996d1ba7646b2080714f9c4102c8665654ba5a537a2c5782c2cda9311df69a161b0001d353d24cb1af5311918b76ef30022e88268321954955427a128b814003452cc43bbc5626e801713a80ff7b4c2c69190aa2cdbd4c1e5cf7c5d8384cfd68a78f9a92b6764309e0b3f8f961fadc8769d41f44f6195513b7fc2b047c7a2a58365a8ea7b6d40138d625232b934610e1050825a714a561baeba5599329e671c1f9d64b4c119a0bd5b60c94b7cdbc628ee90bea60ab62dc81db0285dae83ab8dab6c55188bc5b366d9ac96bb93f802a6aa4200c897aaa76b938cfba26a1346320cc341251018d878a1a6c21c0582439573f8a52c7037480e34a76f9d08e5ef7b6b2b72335c66589a3657132132d5ac43c4321536a4eca92a5327047b39a008f385cd5a6767fe7c3c98533489efee792b7f40259f8a39f2f6d50578997e6ebda2a1f71d41c1b852eb3c9b3374fe8b0eedeedd2721bf3522e8ec8f72b36109bbfe262209b34ed5c02a138f5c7738eb14456425cb4e0826885563e5ad44c71afdb9dfa7df0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658209b34ed5c02a138f5c7738eb14456425cb4e0826885563e5ad44c71afdb9dfa7d071b000001a4ca4de60f5840d5518f9ce5a2ba4bd25d54cd64d75ea6f49d0672e40eee6aaf138a7cd0981a6896cda7d35d17a504ede29de14d583c02be60b217144e6676e3b4e07d4d62a902020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040435fd3c368754700c6ca9d14e5bb3911689bce1ec8a84f501df22b9ccb4145192f456d75d743a8c566984cadc5fd335a26f03bb591d8dd989afd4a7ed9e1110a004040f3d94201f556a635a5ad9ccbef78f816828e039795f02c521d19d8e6ec3a47a858fac389cc6f043bdad746e57a3c9e106cffdd341f597725de6e3e005c21f50e', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xbf9694a5975654576785de8876c07a20d2ae64152b8a9737f952641b62403293', '\x000100050001004e44c0cc76adb7e583bf6073ef1771d2fac6489370883607001bc99a5c2689bb9a938013e63a2b556c0a4dfc166be077bf66b4e1e46b72a40ac5d6a25b232956585cc3e66d827a437b830655e35468d24112a402e606424cb196c5399b518b1d975192239967616b174e05d068e354d9f32735011c762243e789466f7a02f564ba55e9ce4659b91987a72977891c21540884bc0a9a3fe9108834461e78762198f9525e67ab4db53291736d69a1c4e1e2b10009750c5b712e23c39f104731a42eea440e8f6b90747994e98495584a61ab902dad5180dcd75b47eb4d403447bc3133c0aa409a7aa14e4c06f3807efe3096bb7b3718003e2dc8b8dfa0b4af5255d26b95f68722dec52ee13b8feea82488fcab9164089be49b52725ff5192cfe8bb7aa24872ba6bd95f06190dcb62b630bb58c397cb3c9c8c37934124084962d1872a461c01184b84f5f20912c2b0b89ec051685522bd445c7c93b91b4212eb4325c91c285390cd615c771478b29fac797da4d5ea6ce8d959f0ccb2f09e2717631982510c368d863ab9b4bef3a0bc848ccc8bb18cf7aa50d3a3334b688a0512c9b8145a190418853231e02505313c98aa95cb2f93d7b91ab07c8081ee62391caaaba3c23e7192306b11f52b2553017466322320c5863fcdb50a60102d28cbeca1665f727403702b48bc6212f61ca40bab2e46c5d4cc512aba505b6ecb7a5e1b2e0fc4177817e90cbc07461adb91185ab10cbb8eacae4f3c5d22718e6a9c33aa7477908c81f39486f335637540eff2a47e0399229e2bd16a64473ea30be092fb6e3c0685949135296282137ef19052c84190715241aaa367c4026b659b65a67ad1c974734252688767b648c0dfd4a08fff05fcd8105fcf753aac3664bd74f124abb0cf13d9a30b09ee6c66e28cdfce3b8fc993b58f43a25ba967297132db97616cb7a96836a6e2c17721b6586b150a98296db83c243ca5911959a1779cd2ce19501acaa367972d7c2c27a98b988108e7342b89542c92cc7cb76a36b5487b4695b15299a4ceff87ce64573d5b90fb662857dd0b1e053bcaf62b69f1a5b5ff5a894b62611f4cfb95bac2c03a3d631aef7dbacece79226456c27b2534e73afaa215d0582cdd96bcb1ef95e8949a81c71454ff4b1e64205e86439a04249d507b790ec25856423f8116dbaf6b427b8cb7604a0963887d3c4c9f3e414fd507fe80373d461557b210f93d19840816c5faa15c102cdd304cb9e6b703d158e76150bcbf931c30428387b2897675828f180158a3820568e6b124e47fcca7e57c8e9a476d38471a7f33d16843fde5c2d578144e52a7fe72ca490c108bd80bfa2607c84838ea6e9034e974402d4685196a17657b4b2db8817548f13464d1a314ae758a4c8e5bd1533507840355f95ce6e36242449cf68c733dc877c24e586bcc78bb721a5d30107c3013920690254b4273d6ac74c60ad85436b1ba258177902647bab453739f0dac61de3a719da81324298ad6202837b188a48bbb1b542aac71a60b8804ef199207a2fb4d26ea1cc1280b57ed530978db420d6b7cc6dfc3c7e963674a13bcbac0490cc066f2948a3175730f9129e7c093f63ba426150b79bba9252c6673c8974f31eb7f99fa0e8258b4b3998ee4cb7dc89f2f7d6c377c996891cbe40dcf0a1499aad28b118d1560d38f4cc02a16d8095e26b67f6bbe6c15380c8ef13400916b67e96b0f42f44c0931136513302a61babdf2a03ac0399f5a6bf4df38143284c5b514475f0375c9775c55a8cf2eaa36be436d9c787eb919695305ba8c679c336637bab0cae4b79e56c84a3a56166a234d2f472a25b5eb669783fc34f2b66984c2b187ec6c9d7db6c12e32f1e159a7ffc30f02c3825a36f984abfd58c76355221970151ec3c511e8b760a1ccf9b6219b2e52ccda06e0ec614aee5b95436ce321055c30b771f957f6c035f4e6b84f3e78c53245553a50132da5944422c06d71f34f10eb8238b9f2239bec3bebd9c8576e13e5c3258566bacebaccd9b7c0a15e012dcb4991525a402326236642815cc23d7fc5fce2a025c09bdd3a298c5cb40bf26ca4ba29d99d3590524017e32739b615b17769512d403e0c2bc56e964c39bb5a32092a68cb9f3c90f7904129d34c6834812250bb76cb0a329e4970f88aa1e80251a229e30144a8f56c240147229d07e3318a178896920558db65349dcbc849febbc1940cd21d6c46806962822a0ccb47de6b52bc2e1adfa328b45e09c6fd63dfe167db9091ec146955b4b672e0740c5287ff1331dc297308ed53c205c89b70b3e945bb2372c2cc93c89c32209b2040577c506f2447eac184c5e36b0480205cf0677ccd8625bba691f7944fa885fe9c01a04c2872b366fad199c987a8e0022320ef047a693432a179e8ac208e484412dcb4cc750c323d1a0a703a32ec1569ad705fddb1b3c488d9f440596f8859454a6b7ab38f9067182f6685f806b8d324d568cccf36136add7446694adf29c09cdc1607f32b656a8914ea38f4aa486d5b86c1e6085b86cc8dfbaa408b688290a6854375f9968973ee9829c151d5a365e30d2b04e4c69a7c861f6c13fe43a5757435c3ce7a2a00393ddb327d03c39c89bce3c0654859b47207935102c4718a72a037c66c4b1c2c55121bed39857a537a293637e26b1242badb900c7ec1522b617b1b149a0665cc20238caf84c1965e98fb5751873fc2018da680079b496f02e1f14cd0b529dee763d6b3357a251930fac50b3c19c85b692cc03a44e407651348774840e98c55689bc32e7131e9a8aabb3b3b6230b9885d94050da5d84c631e768c026a69b0f562f153c8d3df546359157c1b07c80735414f5b6087114ab0752fa1293135662bbe7b1b39ab2e1047399401e8d7300b8cb379f6679a782624ccc34af4ca2d466a6fb269d31d33f2f2c30dfb111d6aa092262971c6111ead091a7973620ab14c2033b5071bc4ff1558a0180b5a5ce37bc4b3be84f08502921f88437d0753db50b84366508ecbd1a28b71d20c87d346cd89430f36a27b6b2bc8dc159f4ea4dd3086802ca8b7604a9d08c694cf7a834361e64594262021c5c007869b502e8c8b209073d9ff74a91e65e8ed9b0c503622a848ad0149c02f10698f05a7ad06e775c8ba21a5539c64ce61cbd1259402da56d7ef90c5b6b381a52125f493634f81b7f2190a2fb1730baa482e95efd7088cc4936de78258cb31b1958442ed077d6c846ff207f808a692bf71c1c617afaaa926569289e29a03d34447be76b9f54bcfbfa405d08cdabb9c080b9a8be8c8777410b33f66e4372575318a0a8cc0ece958761b0377ce244bd2972e29a8389338b2c0baa25f84024b60e17e7f9740aceeccb424a4291a20c19fe27236cc6fadf7c00a11a703c708e8650c5df88cc2326987db2672dd3b0d6caf60437673e75fecbf229aff12ce457b30320f65dd6ba0b94627279d1dbe08bb3e690c6d2f1d61bfc025e8fc8d7c00075a2f5f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820f65dd6ba0b94627279d1dbe08bb3e690c6d2f1d61bfc025e8fc8d7c00075a2f5071b000001a4ca4de60f58405a05a2c6673cab80e88e199eac5c8848442def9a265c9d06221cf403dceb48d0a50637f1151516445868c41e54f84cca446c6b712995051f24fecd2e6d093b0b020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040a15d4a83ac225228f8ddd3844bd38165538b057697240434ca93b5f5f099d686f7b8accb445aee37a4443f9c5e9d42d7d196d26c3f7868c9fa05c9125ba06d0f0040402660fefacbb7bdec76741ff108183d6f99e51b0176c1600f7d3e21ed49c6b173cb5ab3b2e66c8d456b52ed1191d659c1d707d06407624e5eb26e97ea69fb1209', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xc541bf54f916938cf4eee5d1e17460d7aeeda43e458f269aa0aefc233e13cb5c', '\x000100050001004e44c0d88486b1a187e1a6cfc27a2b9e067f12284ca6050e55a34644055e39f89243811ed0a02ce948cfd876326b7374032816ac6c82226295a34772a4e3be551504eb41c253a53cc15a1c7e045021e964cc739e5c0bc6382586b8dab23fba2e71105089532c16952a27213e02541c3512a965ba60aa303b7e9008df286ad4bc532441b83f108e37919c44411623c5486bcb9e7bbab1443bb07836c10aa7c7abd1278a2317973a6809b16c8e182aad1114669b891dca44e038376f4a7c5a29201cc61ddbf89cb44bb3e1a62a121bbc7eab1945b94dffc137333b9219c284097149785616ac535c86499c1b2a80c40b3a427c1097b2995a9a141b0c28aae3852f071ce4753a83134f28dc4dc1465d15da5945c6a433234883868f447a5d9ce30bc3553a3c2904f36038b8a789ed19522797c4eb89650ca5aa24db66412632bb570986ccbeae4a80efb2bb0c04a281b6c8f92bb0cb1371a2129c1f375c38b245ef54a3c4bc13a8d23a5401132cc6c5f267997ca7c25261c9579a3ce70cb74873a89556bf2c228200d25c9d1c81d8f8346d10628d915941c925cf3a975b7778f4fb19acea377e661411570e8679a8ab3265faf7671ef350b43b2792379f908235d1592ca973a2c96228301aa4a6684a4636134bb7bdac7ca68d63beeca118396bb356fc575a928cbdd935fbf83ec2d15dafd4b8099349e913bd509b2fe6f880a9558b2ee5c09162bf95f78449579eeaac27b2a7c7361b524ac51661a38b7df7196749c761f9af11891ef187c3e916b4e714461d988c8cb879894a7fc94629f257573372c34177529914045c73cc6a61ce75c74e03594fa9e562c062a9e98901c9f994d3fa6000459032f053a7b627e8569f7658038457ca4d675ed0acaea7e57736ab49d92c2ed2c367b725772d514d8fd7052147cf68d42bbebc6c1deab1790930785b88c3d080bd404f3c58123a9019228c153ee85f0535a540e3bde04487d828643cdaaee15b3d63d5aafa467a6b1bc7c5366a30850cbcda4dc1c15df0fc0310164d2932b854735988a0885e7a742f50102b41b891a32756828061bb6df6095e67b1331d0c0f6b52b5c0faaa35721f1cf2c2cbd27ff6605b63a443f75367052c242ce3437dd16ef3a18aca96b5c22c26463a4b9225150aa274092911e5159b81fa21f1e795b8dc5b02c447051a9b9b2861f15116df91755b7275d884b0dc3ba65de915794c0049a319bd412389ca7e9eb52bb9bc0367d38ff54075c4b7c959992515a390132211fcf23d5ca9b22ef20f6ba73c67707467f03ce3d31cb71434f6c231ce389a6f1cbd8d412323a797c26cae7544bd2af5c93a61233e632e93e2664ea647998893d01550d00c3ffd555e3fc8c39eb5cc4b97b089c35802e15ce8a0bc70769ecf809919b843a59b8caaaa8059482641093fc9c24b32dc054eac122679b71b6696252cbe1b9c17a9b56fb40378c6cab53bbc88e09c0d08e723a7249684d51c7d9c6e3ea9b2d8507bc7b62b47c4cb666776d03c8294865d78b01e43608f843374c93c2dd765652f69145855c3eafb206ec30e4973750a45bf1c6990a6f033f5f81e1e48081d9790835ca7d2c038c00c1fa9eab117448e24d73430579128054d4c95db0f8f76a648db582a3493c4a11441cccff57926e225c2c80961b38e327c4bb402eb1f2afb74fbc5e34f3f6e32e57699aaef753edb74e246be5fad556f0744c036642c47fba6da9c9c4b224fbe3663f36315034a0368c62e8ffa47909c473c8c82963430b6c925b597b5605c56ebd65ff2a38efbcc40e198b658550dbfdcce98533c5515884c6175016c8075d1c0068a24e888747c8abd6092ab13b80e6892cb1c9a3ff189b790983c2a1448e3c2cbb51165135b4f20a0a0f8730cd815611cfcbec4f5b65a3218edd235cc603caa7c0d14fc1100152c1357933cbbb23577ba3c862936b9b41cf520bb98b7c50c25ada6271e32a620c86eb464132d44aabc240a4acca5c8494f7d0981601557575191dc6004734164bf4557056c1fb62c82420397e8a61ab06b4edfb8b750644701305dc14677383894a8e6a89efa55ae17848bb1ce064b784a6b23446c2705551a0395ad93197003c955c3b79f704ab48ed09e18f831243b6616f9adcfa590e630393c17020c96641790461a7b65e255055865050a310ee62b2730e314aeca42957c0f96eba4a0c8147ae10a4dd323c96110eaf0895254abb7eac943385f34d979a97449effc58bf00b59f6c023a8950cdbc6eb984c806aa39d92135a7748227bb6ada38760d3a36f4d33ce8928ffbd118d5b16ffe25382ca3b693547013da954d9523eef20bc7c58580d19ef7443a41842bab2847e3973e84ec83965456f76682fee5566d44a09023538509242f88b33e365a861b51c2a6a7cb37a483a11c56663b6758cdaf518ff4d4b25a80c6c2a393e77360f0e96e86b27cb6f8006934cd31384891b1c848075c3a1c49cb992e658a017d139b418088e997b364280bbbb43f3780046543b78f8c2f50f61ee8533b168330b0c1a472955be5d382f844a60cb269a67c9328da1363f881d51b7309f814e4669c0fea6006679f774738532a6a6761cbc29266ead79757eb1ed3aa434751714ed616e2a7aa5815429fb2011dd1999e867a9b698514fc21788c8913e287a1e498d9a6cd81c9681e0866911c58e801c39fda24d0943291f7b38f02896ac86b57438afafc6346b8b42ae0754b02917c1516219376ba282481cc6a1bf24043a0170768bbf0226b5863cd9ea5833d0c93c36ccbe1d5bba2f9442d030433553098115490c71537c7ceab18023756582a923b57f328ddf6c4bfa9aa8ad251462acc0ca24220729fb3e981d5fb03419141e38594fa73b98eb0b88468c3f7b1265ae14ebc136087ca073c05b99de7846cb9761af12731b577936abd4bb81d8c423a955607b057678e8315c15b47e7cc8fb404c0e0f652273cbf74f98fefabb73fe63270797547518fe81a6f8fb8763577c3763c9ffb9932e4804e88f9901fb64b09c47286140a9406cc36981d3066082192bf23b1b93c0276fe37b615b804defb9fceac6a846708a8ca27bf840b0fc7303c383e5356bcab9167b5f63fa15071b1375c4581b8ea318fdb0412ef566f9e158686c0779e16be56a92a5bfb7e2346549e825babc93da98b6298eb9e34fab94753423b435a1615442a18bdac80c633fc1854f212d8da6d9786441ebb681ca62f66f281a22004c86732978a2e02b017e21c62500691b9919fc1246742745c926a68d2f2923f29a52307093c571c009613c75855d4247386619d8626c63380a8eb76b61f2710d19a2eb1b5875b513afeb66f4b765973800007b7b79d5504fe23a584cba8ff1e1f69eff9393e570b6720fc5705d437efa41d9666dfd1139d6522c01c40fce5da1b2f93cf79ec9b56520f59c798721220933c9fe40ddb99fd3e950692b45ba636805ddd39a8ed25fb9d6159f6a1428c2ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820933c9fe40ddb99fd3e950692b45ba636805ddd39a8ed25fb9d6159f6a1428c2e071b000001a4ca4de60f584030ef3f518beb361c8b7de59afc06f9b3d779a3c59113737c85ca7f2ff86d977e1078dc491843a0ca5d965a6a81f27dcfc6e7bf72374bb1fb8223d0c7f8588c0d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040e19e243f7dbe24cf51bc771dfefb2789cc4022a6b44f2b8441869647d58a589893142b5a951eb43fba3e46c7218a8680e68a4a5322d550e7c2fea893080836030040409d1bf914a609b48eff4a0a85eaf1eba5501f14977928f49a173e3e52f06c6c30e201ef25040d6401209a1fd67ec4b241d08a55c0a357e5db46bbcdeb27716d0f', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xc8aa84510d5e6c581068a200e811dc23794d2a19f886bca3fd9379961b5e07f9', '\x000100050001004e44c0215867baf805bd53b37bb00090a9316ef5bb849a5cd4555b81fc342d3a4002579a92203d47489d50446f67ca3c95468238b09d26c207aac415dfec36626029fcf98a16e322708026aae97d4983c440179a5ab6423931cf018969e45c81ab097882d8cfc128626bd45496ea40b6c6818c68cabb7a0723a390a01b84495952bbcb0c56f78649f54c02459e6139aed64419800cb86bb1247d0291083a36a5b77379380d2e9b0bd27ba621cc36842109157b61b4c54fc45ccadeec4c5884c2cdd7c4730621d5619bfc745bfaea6ba598ae2ec669fa3811716a169aa0a23e3b91f6757e411192f059ce3e736d98039e4062ab0e20394feb49e4a5797f325740e700764c3693196fd69907a01bcad3070e9f572892a530cccac271c26e6be08c1e22be2bcaa8a1e0b9191391fec13f28604df2c4ca5073a78cd7cc0c32479878a895f839989493b0ab9317566717fbbe3b0a1b2345135e21ae22919ed2f40bdef50d3be5960a965537696a4eb32b2c2680fb4c53b6485fb2d61390f37d4beb3a01c01ae273326fc85fca2a2a9d86ccc7446510a390963c9c04b34768a0608a7a1d30e22ca418757e843d4f94643ce290a55795d359cc02d5aded61a1af639024bc3f78a8995c803e8c6365465114f0f05aa32ac201f6b5897977ab619ccec7c01cf1867686c3844a7dc7657504332e160baf92cab1d2a2a614fb1b8790493c80497b91a95bd00de5b5760bd851f5e99e17b1cf09a2055b6abc7c732f8458435a0b1fab78968e6ab6389555f04a8e9a114dbd33be9abb4ed0d314ad270032160acf1cc830e92e94dc0bf3cba747c88e114c8616258de70b3467a4c2555b21bf1a16aad8bfd454a505cc344a0a01dbabc3d2c2259f626bcb77466b0289e5289a479b1a09969b97186740d8b536050520b121c0355fcda9cd450b1d8bc0ac476933a684afd3d025d05abb87b795cc5813f477211adcae574b8685324dfe422c1b86691c9cbf8c190613576176b3845d2405ea6c0eb62bcec2286cecf846e3c6411ffac78679a49d73a9cab7abe570c2cc27b05f131c0345359a3250a2503ee6eac7ac03abb8f85137c23467914d3bd0a435bb7a5d06be28ba640e34857638b837394a10d7388f811474b65b233a4266483cbb8b7a0105be74d88db46b5478fa0c565c4a7fe281ad84149f930ed12b6d0ed445f9e0c52c24360c8c3953c66bd49ca70a212c77cc676b2170a45172c0992779979bd989b5d41a7468b50669fb7b95d01c3027ce64502319bc680176416f532a69ba71d4b9014573941dfc2f83ecb0ae7241179624be680b7a0935eb6180826c8bc188b04e096225915ca77c040d449320b9b70213860e0105a57a3fa955772ba8045290343f4abc6b62599d7c8b50c6312cd31ed1b8848c05a43b06cf4b7631f9632cfd210ea0cabfe49507f1c61d9f120d5ce6b6a2534deed2bb59e3cc461a46ed8c255b6469ec221a501809d50678f3dc43acc59855e90dfe60850c3961912c669e029f82e6bcdfa06e0026706492196285ba691578ab8720550a892ad46d733ca1aae467b8a9980fe3c813d6aed4081e23e4780b4522f1fc5589c47c1f57353598ceb4a72d90e257f5c93eb5c73d658c283212854ab07d71a21b4aa60ab1634c0680f10c61bb9180c2e79cc5462b1072ece63044a50c66d75654cf4d0ac5919a03a1036e5eb8a6da31306bbc89b9bd286a44c00248134740457542571c578be55cb70570c771576e2a8191f7596b6f9128409a4ac7500db52836d3b29a2e9ac8a70332e6717a766045ea6b1e98ec1b4933bca9e40f3914b3d60bc333f56ded20628b5c5f942890e9407586b7b23433884fd82312167b3a9241259915064122e5413df91166765c016d805f776ca5d3bb96b495339e5c978b57a694c3a8081790b96a6520806970db47b17b25039532b3d6b80f02afb380a397d5cfc0931597c228308a6a961764087675f9c7c09581099148b49dd82ba237454ed1c7c0a273a132861cb14dfa046820f12d06a096c256789a5ac8a9101b63a3b65ed60179918aad255d91f0b9b0743902f2c8c1475dff9c2ad5284261a67722340022b29c7ccb340b372a0ce6a672f72742a487448b25a9477f8a36316eea8701553eb372b77955330a1a794c107a636279896230b0855af6a2442f65c2b6c8c33934c63052047734c53255c2e7f47ef36c48ac37b43ff05f0bc81cad8bc27a1776df891991107dcd9629ee453588e6a484d2046db53cb19a1f63206683737cbf38b9599a894b9a8666c5315bc3853bbcbda901460d938b10e04d3d03c312497472d2134f31090da621bb6625cd5b78711a03e92974db4879c9c8ac85bc02c90b1bb0302396b50199a188b606a5e4772fe8ac50a0f04bf1d94583217554bc18d41a44b5e62926912eb44328357ba60ac406dde00b27a048e8c905a883ae5e03b4df03ae2cf1bf4bca7843b86611b95c1121521d349de98044b845a9d9b0868289294f580db1882a064b3feb77a774a252c8e6588322186b57bd44cb3a04302cc2559121e3c5c34844a5a0cc99d6acb309aa0dd3a15e4217f0432fe237c0f9f3bed36837b0826b85660fc9cab8a761af5f12bb446827f3f60c226c56d3a4a207524dc8fb7a7a1a3ae537c3316281500270c9c60a36d15d1eea3116ec6004d775db938fe6516ae0a56f51a3c7fbac686ed40722337def09b3b985c08571b17e591b9a39328ce3a283b6398ed495eb4b331454ab847a239f635aade98b0986791a8639573868b788b6c0dca624e69096c6a666272c949b9ebe33820f5b18b2fa1eb1eb633916a99226ba9ec373142674e4386cd4036f3eba5f9b662cc4d2043f1220209429d91bc0eff2950ae0c4c77b1215680ecbea32a62a5e3ca726f7e298a240c093e90e1e938dfe568538bcc938c02358743fff1421a040cc1aaa6025f91355d30697c71ddc440f1270aff519687e9c1980245ad6c35a9ec287d38aa6a886b564a402aca9b820cacb18f6c4136c71824208ecc93150654990d57eaea3bc65c48d1b8411ec19bd2fc26f7479b779454e193b34ce47329d42a3b0d214c9fc5db9233514e2ccefec544a6aac35d0a627424589472d91d43c6876b10d8c5ab05534c60289beb516690ab9e4a612dccb501c3acf547580a25026b4585ac21307cccc155b38996f58bfd54a7261fa1de59b9dee17b3f95c88c545478a53a3bad1c9cf358d52b8254366a15b95704f092f1c253404b918f265b41258c55147365626624e77c3acd32c74d339ff5ca83c73a3abb5a1a8d8c96cfbb612770c48bb58910a87406ccb9b303f340919a43ab9652c7c321a4b5a591470f67d659ae0cef22c6e5f148cdcafb2a6efb704dd1b1adba9c02d14c9878fa4fd3b8d2ef06d893aeb4a0d263fe2579cbc946d120ba5dad9223b0dd59a7e0bd41b5e452000895dc3f22789579bef060edbd83ae82fb9367c24628064e9a1741dc64dd946f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc5706582000895dc3f22789579bef060edbd83ae82fb9367c24628064e9a1741dc64dd946071b000001a4ca4de60f58402898267770d43788343ab705da0bb7fc3ca55c5ad22aad0b5962a2dd87b56ff9ddd72b626f17e206d1d6ad0a12998a30a4f5297f036318170f180a3328114906020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040de7cf97742de456ed29b841bda24b5e2898da387358af52e45d038cd3ee04c3668b655ad31782dd2ae8831ab4429098e8816c1271f46e0e06ded25a9407b3a01004040b3ca60118007966b26dfd3c03615234abbf24f7be1360a63bfa26558ca7f8e3d7cf19c1bd28fe4068c0ae7ceff7077b71b2a6dd45d6a95dbae1dd96811c97e0d', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xca99457f5e8259ea98627d75bb406237f56bab0c42303e542fc49f58c92987c9', '\x000100050001004e44c0b84a614fb97da868a20b4c8be5f91f6ed63f5ba17d4f19c87d8804f988444fbc9358d64332fb8f6382a05cf16e1ee7ce0a370704f346e6013e190c2b88e45443245ff09a9321138912064a1c6c16ab9c0c22130993543aca9589e9cb8fcea289073b3d58885700da8ba5218656c03a30bb6a1976c4b5c868e9162c1940c072a668301047a33976559478fc0689f89344ce129eb7ab3d59b5a094ab8cd259caba61786cc09a69208c9bfc3206e3479e482e2c2654c9d6bd16b05f0438bb3bf44d8e59cd848a1bd39a188c3171fc66bfa20746414cadc18632af6cc5be51a2da0785da7312b3b737b8129e0eb85f0a0198afc17f2bb9b2a267252b5c1f30b09b6e7145b4f21556132977ac47efe60063cbce5bd741cada4fdaebc7e0002fc7279aefc75f92cbc4d777b6eb658b5e200d6f73415aebb413bccd76230d527823b1e37d448ca188762fe41714d4239183858b43d432a16c6a277730f375617d727029433934489613f09ec2a543c5668d4ce95413fccda35819f30228458c8cdb3539f42870c1bc30a7f9134b296f2fe006c959036d354dffc265d778bf675bc2163a40892233c689505f2a49e63983be779ccaf935c9d1006bfc461197bf21410dc6194bdb12c34f51b8f75b39e9c2a8604bcef58a8ad22736f96252df2cbfcaf9834183babdd956a41a62088ba111290bf88b8f3c249b1b4367660cac68da33bc254500546c2b80066ca052fffb03c085194f7b3500fa8ffddaca5d4441e98799e2b440d446c80068cb92a0a278f1b31c23c67ec512e75a279ad6a28df623eda0378c43316c0417a60a7478839bd2e610b1aa6c99e34650c653bd083d87581bbfa743636b5e26101d57200632e65a1214aa9d5aa0c067b152cc73b4963f60bcac6ffb4eca75662c7b5c5ca44c37b99fc7da37ce801c1db7ae03f9a496c87ab769b187c342a6d11a05758b64916a5fc71d048a60e706570b633c631c56f3505c2a5c88972c4e6bb95fc742916a3a944887b9a5927c073a17f7e9166741bbeb066315279f66c5bc3bc3b98ab2b724353e49e5adc72cae02973f60ea19e5061a00b4aaece73971c75f79cc5d8cbabef47cb109e413399919b637592bc2c48a434c273c753ae6a06123456910824cf62262a76694db6287670bb57bc7d532c6115a23c3c717ee7ba971b208f6a457946cbc6b865fdbb5b215d26933e1a1bd5752d23073f7117e617a86f317199a47b0bed625eb7bc9e54899f69b1ba54a9531ec7aab6a7d57b1a93c60bba6acc3890b2853e51dc69640f872c3a8f0b18d1441a6ab026f4a0e27c575075809cee3ac145014f03c76e9e8cdf2cb16a3eca621e6bc27db0a4aa6bd07581229e911a2d58cf1ab67baf48d1b20a7bc312ef84c7dde438355b86629267c3f9002d4a46a6bca6201db88b5805efd655a9f83cdf8e28448278ace987b5c3553eb64a1f35b1eca1176c2a5be60b706c487641f134e563227d563a306cc95d5621d27bc08670c9a60f65a10b1bb73eb4ded1c45d6241f76b60c698c9aa313a07dd28882b808add938fb9c25331b2f791837daa1267ef42e0c8105daf83696e1c515e0297cc905145b117ac57b57a013da171702a06b939b1509f9229a8022fadfa9fe8c789eeed6a26145a2184a6f236ae511c364170714fb27a9542e6dd208282971baaaf41d047e208bace3869ea1cc14539bafa710f128977a2244c0e1eb90f2225f0924a31e6805db5c0467f03c04c590dbc59ddb072ce3c01e8040c350f5c41c87be3ff6c28b751a95f011847aca4d16af72a14942010adf874c83136760c4766ae1463b0c407e7cb81e886e2338858fc606ff261f4c739ea46723e2087109c94c484aa1a4e30abc0547e121ac7a2507b7c0311438233459bacab201ffd972d42c4e001d6c3ea77960dc3a22d5b75889435f8650924c2c4a922cb5ca4cde971a9fd63454e2b64c118ef1c0a06e49a3aec20359a5b32e7a87a72ab46c885ddb466a7ef6b28cac569bd249989291af177e1b706ee84b986b9926baa736cf1b2115dba2717ba626dcbdc44073e72457bd0243dcc4513fb02f49607fc563cc4b7bc2c64acf824748f8f35acd78ccb5c648ad6a7d1422550717b4110486802248c4c1583007c3e7cb7681da41e46643a1e019d5d43e93e8a2ddfc34556c08c5aa23c94057c93163dc17b4339a50f007a13951683bf164d5c86ed71a2a5259ce1dd1525840a71471a736c3afa46278420177c6e55bb636bb1a597388a59d226b938b879abf4bbf6f0a2b443110cf99652cf9aae1ebb6e2158ed2288b29e126990c3b9071713d901b23720ae881577e07a407a342c5d271cd126037d122c47786d50589b3d6c61ffa74ca54b56168cfc263a260c3a764c75ff9ab2693b145840154159432f97579781c89a3b18bae60cd736b8efe07a1b2e1aa5b04a32b69008f56a4e6c01399d861a0eaba7de7532c9ac736901819e2719be775b5e0690cb919e2601d3f14742d6045bb0a0202fccf49a10821a5c55a167214d7b4fa70b86d2a64bc7988acf90e7cec846b940cc7569aba276037158e9ef4bdb130767911b1ccc43a7761bc841b36160c0c02992e71f42622a90ca44264bc28323685c75bd8126a42b2c06605d24048e85c9d1fea4b99ca25cb5234606093f30c19dd844b43aaae7e04a79c8901c319bb92983627950f45aa164327c9eba61aea6cbe77964361416b95244b1713cd6c7097d16c380dd4474398a824ea31984145cf09a01dfc594ddb3e8b519e5216390f79c6275b1ba8800dc2651bb9a96e71e5a6fc362767438b9d6b8df344248e5213779b40bc896bf6b73cbf89a4e8c6b2342471b8a89237e993bea61159aacddb1ca9a3b3992da79660dbb285faa3e541025117cc0b562a72038d1f780271d85d14b3742687b6032884c4d163fea045251b8fdc097bb4e5a7d2837137ba38434b1d9f142350bb6513586b1b434df9bb045c713d7c9a5c9676915c81a9050ccfd2ab53290c2e04239a54f33d71347029e010447214e93346a4505adc530a368b85f7b809f86c7fec5409a227b42e457bc821c5e763a4a5c8471492616c8005090ca7648706b6706ed4a394f6c22618972a16eca2f1d9c7b9b8698ae66da2875e2e51a518405e060043d4c982e8488f0ca16afae166324344248c2cd5e426c0db8fb0ec0c0bf782bb977620db463153916fc7893b2786bd023405f16673306687fac5741baeda342a9cf3257882c42438484519ba914560082cce188255fc6aa97e881b9a4411413a2b9d0338533c8f306b63eb687cd92108fec5ca07f44ef5c74afb20024c6a91712738ac303042c528153333583926aac1a64d20ffa0ba04c0add7972566174eb44c401bc8c704b15701a5f83579ee1e12035cca30cae5da7a3d0a00cac2d4bc6d45059489851f2c16adfbd80a6e2120022f76263b54263f9f14cd2eb6ed9ca5400bc86b24425058406779f51122543cf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820022f76263b54263f9f14cd2eb6ed9ca5400bc86b24425058406779f51122543c071b000001a4ca4de60f58401cb9b766a439171b695d02c55b295ec0b50f4750ba431046bd8cf2a2897001d1742f89c550a4ddb0681fde83cc12c82615cb7e6379039e6ceca21c50ca4ae80c020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff00404020e2f8ec17f71106e72b668afb5e3d6405ed56ffc2bd452a2e0faa1fd2faa80fa43876282cf1f1262b0edae7b6be99892aa977f11a21be1747063801c4731a0f0040408fc82446dfea8f41a8eef371bc0039b4ee69eba27c5aecfc58e8a328ee8e11fa81768db2c39349b0933fd9d7965dbcf94897bf4d91d90416acdae6ae47b0960b', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xd30d716c8d7b706a39a1a8c2b962113579ae10f32c480bc95fbb122fa02d7e15', '\x000100050001004e44c09116b985a10c81f4b247c1201262aee3d2035f78b582741b9f35583c9202261ca61feb0824a9386a86b40f108e48f73dfc83a874b14473c58b8f079fa9b3798f09bf2ec340b4e44042e48dcd6a26068888c459b90239b758e72f1eec1df7779fe4308dc3bac91ea3a878424539c645dfb6182d7079c25c86409494fe515748256e40060447551020759f1995863cd9b23ed27b7a99a316041aa0f09ef43c8a5c554a78f10370299a465a5fd774973ea3348cd0bd15223f4ad71b99886405e58919092fc44180b8c3c4c829b44966254be7a999d4333d73567ed80a8e21948417cbd5170aad690c53d7858e477894831f869378953718d2f90a91a536cc522ab662abd1fb839abcbb67bbcac11c17d8b05573a0630002b62e40b4da67a9ddd7690bf85d8561513fbb568002a1bcc9ada235771b789e54d5bedb36543386977c9180455125a324918027bb3d24bc63e9c073f20f59eb0840a78c5c8c8892a427a15a2256a1a0e1026b7202a302e5803fcc0197f2cd0d142d3b9a548aaa05792341711a796e166c4745aec00729ae5ccf32594d88f9cdc0395e0bd3404b389d7c33330c7618b2137f2fe314036b449ee14aff56c18ee996cfa69858b86ad2572e77e80c931737c187774083af04c510bed1b70a4a65aed6746c0c28b3d758da9aaef340c94bb22e97441456932f94334cfeb0027ef683aa9331359b73fa393420f87130517d0c0526bf0c38d153a078d878c3fb6188c79d2eb4031f824e62206f4a85a7e4db0336526f3b627af5962b8fe89cc197939df8b484356c7f9a14c466c19102471b7a8e71d84c90d4a17ad674c47bb8d86761c4ec9a3ef6b121205a2af91badc791a2ecb3a2b61d16043b2ab96b477a6b0b145b1dfb84023762112053b9a370167b5cb3db4f936a843e4b9601154f551672e0f1ad12f9c2bf2232db6a25d0e4bf8b686af746177b717fb7d971529741c0d40973d43649f4753d531a6022a40f4592bc33529f111b48a641af254cf12c5845f79ead5a2673a2b1d3b291e4273d719b5fd7680e608628ae72295db06da41430aa46522b5b83f5c55015a1a1064b7c041570d9b7b4d513681c18447be2978db105005861d298730d46b5f12c41af574c568556f9a34fe5b995d8f55d5b876d550875da6932f9b84e3843b96afc99c1b69bdf7ca696ab319a099368092a4ec389544c3dc12abe8510871e8bcaf12ca09cea60299ab14927ca9c50ba846a96c8e386e18c6037d3496da21ab5254d7a6668c51b1dba6aa44e769968f668aa6a20fb70167dd4b478503fa275819c3b6c534157a7bc13b9e9110007416bb7cb069bc6cc156f758925de088b98cace10c482c7da1b28593eee574e902a92cdd321e0a192bb24a1fe77790ee0af761797332b0a04996955245456d936a052623958ca0641400878af53d3a36dd5b4342baa647861fb53875991ae1f94cffcf920d3f68023bc9fe381696b2c708de83edad934bf699d16b67e6dfb28a7ac513498282b039e941c0a1a7447d942c7c03659cfaabf2915cb8f0776e61886d9e89408076041301c9eaa63f663c0ba679f8ba9972fc84f4b6a062d96b40aea69ece05c0c387da13c1f4d1c50e5e5616135b9ed26e50ef70fe75f2cf544d56ce42abc3c52e4993099ab63b322b9b349b2df2834e9b68dbdcf6aac226f91129b0f7a39d5d3955e3c0b309d3e8af792eaed6e0c44c0a4d7bd1dc6802a0c2314e1b04e5a0e18838e29092c3e5a42e787c2c6110eece04aa3268d266a8d9298acd863aa91cb6b4b20813f7445c82694610610ddcb98e515682b61c7bb4ca240fab8f82c0557f18076cac91ff74b3ef175650c91ab897c830178ef887ac4662c7caa727f28a29d965cfb8771985babf5c4601f8a9667c6a79ff85b092b03353423f689ca5f870c56f8575c50b01f25637881074c26b6d8cc9dabc311b350959302be6e24ab9270b68ba35ddd4667fbc335b65537b9e06c775a777b6a86bad66341133cc29c1dd16b4651f557896180411937fb7691265aac25a5726b4425160bba2c0a6573f074395972e594520d4b42305cac6b98adf8237deae161bf3b8c6c94c3ad3c33aa213fb4f7bf207741277abf1d930ca1123f39cbbd5d46791b2aaf95c1ba6749cd795689a2c9c32479a8a8a0a9cb221bf85469ad2925c0428071897a82f6bb5e1ca4c56b10d559cfd6c3468e983a352c8d524a0ea90b6d9a22b167da174226be3e874ca2aaabec012db6f4c69b4969ce42761fa709c5a5aff756abf170702b60a4e0d546f74418444182066472765930e56a60cc24c569dc99efa2592b300db627a9cb590e9736637386477be8b7b0163731214291c06449558858a718d9f16326450e33ab162015b6fbf01197954813ac0d0d44ad02085f2ab44e9c7b74aba6c1b8823f61fb0a59535790eb34a5d0113ea692bec374edb1b28cb69dd37b430df96248718beb7565cd582e3feac5bc90660971cbe05ca6674a8b21caad9b27b207c92811d230ae848fffe7af800055d641c6d859363e7a36eae3cb218614ad9647e8b3ac8a772bf74097ae7c407c2bb58ed021c6a55b7af00a99f9b0a68c9de31402508b60d00a50fdf42afff1467ab0ae6f25804df1b32810765f8781279953f0a35fbb9b689ed8aa43a4c979d6839f40ad757aba03f7975ba3981f6214fba4c56b204d8d10b8c5157aa7126c46745bd63c515a72b5bcc98daa461ed40625b4ba72eafc5092ea02ffd51dcfa7b9b5074302bb5d2bbb1a03584ce0241471170f900022f4d66f561a0cc989aadd8042d812cd61b12ee18929e59b7025a6349bec91b5d95d2d285168a73bc1a885da710d38bc5727046673a117cb2c285c342940345bbe26633e612a206067500abde39b0a779c11f71bc0951c8f4ff759effcbf3fec1355f21a3d25579f5095635192ab9c41696ba718f56aab29299c86aacd7c6616ca74bf0709cf351148d4ceebda22dce5a79d7c10dd104724f91736791a53196b63a79ef446c748707d89fa3b0cb69a361bbea9e92b986997daaaa98cd79ddca0246f97a724b43bcf9b2970f954f88701a9c723875313473b5758178ecdeb04b46ca86dfbc92391c758d86903735542ab6a8f40b4d7db6704331ab9bc858ba04d72505bb1b424ee91043c0222a0073df06b7d22963c6f8c1ed39cbfaaa4c6b7f383c4e83130ca6349747e6daa8618f73082db08e085b47740cf4dda7aa953c94cf8494141b6641465cd4942f8c8c73e68903fe31133c4ca3a8366af4577a19a200a9193c9569cdd962fad9321bcb7b4405bbbfcc0494b0133b3216b04d50c691709edd19539ea72a0b878ac9457c7c4bfb4855c68e7d6a521b00157936c5038a650dbd4c1f63080a110e01041206d1029bc538a0d6a99058365780c871747470c9cfc5a0093d3f7e4c75a5380cd6da645203aa6a6dbed106025a66ebaab47805063fc51ec95a7c5bdf64bb0f9794d6e900ef0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658203aa6a6dbed106025a66ebaab47805063fc51ec95a7c5bdf64bb0f9794d6e900e071b000001a4ca4de60f584041adff1bb75657db0644b7da532169cfae26395aeff908ec30e8e17262cb03035882a8c7703e534e234ce59ee794c52547cce0155a8f047a54b90dd6749a3b03020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040741e9a6b4066fe865cda6ff854b8daad0f3972cf900e152a5620b1ca710d91e27541913065a3513ee30873f908923fe8504ddceb35ffb3854d95fac1dcf1c604004040df66cac47f8220678c868d315990610060d5bc9d60e9f7f0e95176864af0a91cfc5249e3cc7ecff7beb184a16d259e4650307663937df00feff485f6c337ff01', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xd6dea2ad4b2028bd9172826d6c92eb948b658525c2d86142d1f5a6cd6e5b9500', '\x000100050001004e44c01685b41e59600c75b86be8a6bf9a4c94b83721f7c6f596bca0ab8b05a02abda935aa86959af9aadd1a77c6284a946251e4d1358fcbbe84f9676d077ccdab438fb111fdfb3f7cd7457af05b0ea57881277fe8fca4d05c0a2e16393230be971862ca23952b079768792ac9d31d3dbc14fe303f2f4a487d051875c069447b2f96592d5a090815987740bb71f9e61aa37a6e1d65593bf62348c94381d44c2996c00e85628f07245cb4a96f971f0124badf0570da866629454c0f6a41807b3a0ac7c948035fae7c4a788ba8591c169b1494552a450802c889a3520802060a1865816c55d1ec36d5100f8e6764f5c21f38f2c49255132a740bf131a8aca84771274b8f99775ae5232998c0f0306926dbb358e8114281be06739ea6c714f23016789ba378c94a4bac0fd9f87f13e6ca4b0c5c967ac9f108ab73c6b48d2c0eb575c8c41b6b24ac595309abf510a802785173e2b024782020915d78b8523a9917d4c19891a78482334dd5dac77f4826a2e471ac1310e6c75e85d5b82b269e1fb63554a59b5545ce9f784327d645ad94596d04c70eb9123b7222ea196c36dba34e931149f98f487bad30308a1867cbbe379da9fa5a9ad0587b13145ad04005f473d6f5c7c1322865e485b7862d7f712c34f19b207329f8101bd151a6bfc2559e8b62fc94563acc279706738cb396a1784175d13f589115c113a64b234514a081d0610918a741d22a58cda8cef733b97235c44fe3898a6025b35634420904c83c45d9c7a31112a1fd510002864a2d444ab96c5482f1abf6797c43658e71a45df864a6c4086a6dc824c2c878ed3691d6468cfa4b4f01014a59c44c8acbbd0d74705627243da61d23354c153aa888a85517172c3b354095a58071d5cf469833066ccdfc673fa3645011a722d318527d8a660c427aae858a7cc7a268c5baee75a78eb11ecefb182d687d44172f15ec62fa4292c316cc144370782b9d02094168a3545527a1ac1a7e4441268051116fa446d0c3570a989464c01ffcea2048345c3e1bb5491374d33bb4c5dba668db01ece406b4b81d30521d8876101e484e8c0132149384c6491e63f765f0d4ce07676019c7bc7733250a5462187b90b8b9bbdb7b72b2e4c716e32411980cc00449b0b42b23030994ca469c173ff66b292ba1a07f96b58eca1787e60429979a62b956c7a809e552ba4d8bb03967781f9b7ee57ac2287c5d867b7400010e9d9783345c9e7165bb6123114c931d1cb63785dc677c536e08164bf83b97ce6c78c8541dd6ab6dbf4365ecb6ce515757c9f5b326f84e191952be282b15f9b602e84913839aec843a7732a8f1794ca8d50c72bc23649469ede14b5732a623930700f5549f214b1aa778a5dc5f340b27415072e2ba3631a82690292b91d3c66e205b1feb2843360553eabeb8f1007565b1465b6e69a6cc609c1d5ab46022e586f7393b38f5ba4569af8a503c81eb8244536fca4604dd22488158b079105313d3672621c682ac3c03ca80c47871de108f46f4b02a167a3a90190878c00d3807467a9e52269719310cd31c66129bcb7411645d539f2bbc72c8b046daa31271820aaff08b6821b6141c64e37454ba50a0e016b5d624533fa872d79a7764a6b5d85851580c6b6a48b96f26ca98490d7fab264eb3abdd5137de4926613cb052f29ceaf4a61ef06df15ef207277b1f1ddb4f500d4ed8f3c4622dfba158728b397e44c0432cc03bda857c947b92582d8e021ac5c15683916f31636c89285427320c5e885dc18bc491a81244d7adfc32c6f20929526a821c2ac4d1e86041c774981a1a90abb9d5d5a1c3229ac4035d1afc7e0b990942a929cfa62aa7e1afbe592a0b6695b509bdc9b26b45cb31f51254e62559ab51a0c88b86f3144f5aa0582f8409f1b46369929dea4c38eb1300ff936ee4d6814da29f1c709b26f98ef12130dd60410deb6a2e3583a22c589a5a0bc455b4d3f010fee66d2d7676c1644ec5a40e6f361ee399cbeaf03a11f621565214bcf609a0d331b81b5cee5a4f2506acf7e27b93c659dd5995fd73c648c20fc8c562dc3b28ddba58b92955a344aebd1876224bbdc0f7c090e7466dd90e822535c59a19be02ca9449195b8bbccafc7e5ce14b57553238e01040907d218b5bca58a58f25c83cf89b3df09a85185975d584f3016617c5415fd8be212453778475e4880d32b5a75232929c2c875a620e3cfb7bb759b44e642b56d66c3c2c890c147279f606404990482603ce830bb7aa1ff505649a6c299a72899530bfa2759ae58cb4571c06664086d5b17d2824c61df6c0cce50900459779a06bc5c41ea494bee760679639c502d85f164158a3e62dd2d4ccdd677ee7a97ad5651940f38c2148b9b9f55b1fd60e525904f9c1c995712ae9d1099d7b2622ac4c9f2c53a1bac2c4d13d7b3c1f79128a58985562dc17eec8c2fc710090591ddceb0bce8c226cd64106430365430316a04a9ae8ce9b1bbc131b41e8a4a643383908a53338544243d927f3ac0be9e975c8a3cc3570a8ac291066a608fd73b952033013a3ca43c93fedc14a15987cb5e27307834321324bccab31135671429140fc8682dcf898b935b264ac0963fc30d6057b5c277f49bcab1e1aae542b69430916603b50b5c202c7884161305379314ee2e2115a69122c2382e575c3d113225877553da411dcd02cbc29521168a8040050e0a8a47eb02917e17658412b21d908dc4027ecc759e22224702024c67211b7c27a1f478b21c0083bc3436875956d24469a5b34a6e0698352c2a1fa9440b530147059f91a8611f8572a22aadcaa0504144cb2e729377827a8d93e5ae32ba08890e9321db837402ed3bb1169258a48bcb1945265f334c4d9a0a7b55defe69106e78841f9af7e72a377810c07f3016e430ebcf15bc616a01515bad0504e2f68738474cfeb487a8cc4511bc89bc6871c68ba5eebec210e8703d52a4326040e7c9c50368683d7769f950316f838911395964a1b24b10c3847a26082e487d1d0905031bb783892b5160790108328d2ae0899657925a9cd060d859c73be2435346322399437e296112dfaa95b3510630b95474641e71c647370611f9aa06346cec730300112a1cd6b01b9a05e338777a2905a49bac181b7577b3a5c515c3bf9e08ac6116ecc95449200321a8a2f28d62e58a2371e5b0d6c816accd351fe96912fe685c9bc24c28b78dcac284f48c26e29351e030df405acc6e5c3f1013565fa65d7b4b8d97aaeeffbb757dc18c832904edc2f70aa9f2b80b6ea5a547ec319ce9b95c0f8c892d02cb667994e9321da4a87d578c6e4a9091d5b5fb3513e766c1855fccd89e121a100c683b63be078a1a9206c4564035b09b196e942b4a1cd233bd6273bf87b81a535176b02c0fd972e9c3dc8ebffab5882a6cf5253a8310626aa4db380c13c66a4f03d1ddc29c0891e3ff64620b0569d43f38772800ff90b3b8cdde02148c6e2ae15eb95532f3e9e68b1e998f7f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820b0569d43f38772800ff90b3b8cdde02148c6e2ae15eb95532f3e9e68b1e998f7071b000001a4ca4de60f58405fa25979bea8a04a0f3bfd8879cf9e02be220a05fbc1c88e98e6aab20ac6a59a47722df64261d35bb51ff47b66c751790f0f2a85179d725099433750f221030a020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040495d010edb3edf131f395ce97e2fd9ce95f028a376a7feb24c492cb5f128d9a71543d420e8b850fa9a13f615f647a2016b9bf4733725af451e6bc0f97534350b004040f838467e1ba320b0e245c135bdf5aaa19ef07d58dc07c58cf1b94930fcc337e0677f81eccc174d73cacd954c0229446146feab822ad413e9a1e55462cc28130b', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xd99f5186cda4164ef94f3d0ffe50e127c000e0060cca1686f371646ee70ab564', '\x000100050001004e44c05110764a87ca694a403ef13f34797068d3ab5558815471519b39cc452c97e4243efa714245aa9b809566e0581bd8d95160a05d67e76763d302a2fb0d61336e11a03739939cb95aa7de857af5ba2814422ae8c68b3f919b5c956ea5bbba8ab5420110291124747637c569493d3dd7077bd94722a63f34185cfbf71fa978b397534396076e7555af69397be4899922005704ec283d3b252d5b883eb3c1bb5b60151bc781537108004991cc742a4cc829353ccb435b5bf8bc21b7a31b962e19403d18968559c286d0372721713ee7e78ec1d4b9f2933e3ea4951506b8b5446557d8831c2cc430042c1c24356f00981f960a67419df215579f083364066c2d6c0a91d643c45b075c3b1b1cc70db1d41b2c1c4688c18f6103998cc8256f82ac65fa0e4a43463a78792e193a80043fd1fb4596ca50d4651373d039eb412d22210cc4ac1ca75c85369b74c8531ef07705e001868cdc6c67699425522231827319166b5b45b445599fe3649fd7b87cc3f78501181f48bcb4064a67a7ec4afc471cc0654ab5798dbc498bf1b81b80e06a59e27f565b38964974a8923ba5d405b41713e6f2cbc3325a7993b5bf34a1f539bd1f527595e200f313931d4a48d355086bfa9b8f81611e86a4a4271f65425cce552f352773383218a6341e9346a6e4329ac076a36b60c45b53b8cf54cfb6dc0562e030741570cce82d73259b6c0558550b4e520167a362498c04a5adf989be8a7580183a10a3b7a325574f2b7e54306590e711b296ac74ecc3053997016312e334299e468f8c2636d0956544838da9973e4d190154db2bcb324d3b034bc0cb02500371c7f797414cac50e0b22ee465fb2330611c42db7c572c6c904c703ec8e87c26b79ad84b198700792c4161f4224fdf443fc5bbcb5db74ad92c1889644097e6408251c7a1aabf23eca4d3a458d3fc9784ec7eced4cdd06ca3b1764ef884ac89ab439dcc8a194bc3fd176a4066286c04695120c62b6038c4890015e4cadb03591df4cb82ab38874339ccb568ca2c968b71579dfc1d8555661038567d2a20106444a7c43af062cce920592e48402c97bac338928e7720a583a17c226b49094a7bd945cd58c6303b6b860028140c1412092f2888ae021c59c3938c0c2c02b02b9358845e0bfc9aa999a7393b352db9283fbb4ae5989baaa163c8270bc850068e3034c1958c88bbb86f7c399d03301d152b71b99358879ecdb455c2f161161c71be520cd3d03f59f86af2c4631a8144fb5699dacc4418298022c1a09595769002878eb3259a807350c796d55b2bbb907bd4e20dae909782e074f7ecbbf804bcfab11827228e839a755a0044d329cef5e81faaa630813ccb1c40a846f39ad8752c43c15ba6e4523080a8ec9450ed68c6ac65c7fbf506e8db1c9cd5ae3c718ea9057c7ad2530c25a05684619559731155acd48c24b0169c1ed4a64e65a10d1b4f62118f3c505e9b8c5aeec4487c270c0154805d441b015c7ba1f7ae094b3c26784188193b110556ccf6bc8f599864f633e6ab5349a2b2656c5b6fda4a09c9a6fcf8ce6f391a5f2710030177d2343017a83a4cb481fe719e7b707365a674c104250045409834236b30c4f6ea7827252ad6bc1422ba3aaf7ac032eabc5a2e46f31de915677fbe6c75816004df7d78c1e844e56c9af2cac26b547dc0feaa31b6f3b11f6495d9fcdb728257c93e727da6612c6f2ef63c0544c0b80a0dcc7aaeaa01437d836a9b2571cf752222579b393bc489d88acbd48c0986cc68b07ae0f7a333535b539c3f360a28f26810c1347fcc2ccf0b10864942ce82ec0f16b81c7342bc85048dbdb98048824bba9aada3f9b2a7a2713e2b477718278f665606eb094fb470ebf6926892628ef8a026cb5c36c54d03f29021a3be10872337c26174ea1457436ed99b4d9f643046682a4d88993f94b3c547af595a70d101b2361ca67d3c85a2352a7dc78a4f15ce5da18bbc8714a76a9b39c72990539cc4053929351823229655e7cf900c1068c837e9b5a81f8380ca494b255079cea77692fc10169b7853d38210145598967772b8a42205b5f21a84f5d1a69f42a84638c1043654b6dca136e43e9593b1462c0f5037ce3308093b0995ddb9022b870f2948a8afb5c8a63893efd48354477cd8031da5e37ed8809fd8591a3ed35ad1c9592399cb62f2282fc789e45896d1f906f3635a78bc7b7ed55c0d177eb84a868f2c67044ccbbae65f53fa22bc46cf7fc32e9404435339542be231afc6373f049a3508327d633977a5b57aa9410a557c970a723aa9321de13fb77790eae62a3427aff8590ccfd26194d898e6612ff6c8cbc70c2e1b073b344a581d97184a45c084754bddd0026adbb21e01c4c5b54d42066402f879d931cd89a02cbab70f500600d8258eaf24b28de68807f1902e674472a56d343cc89407bcedd84625e09aeebababb20534e585e7b19892deb753ef41a78d62bba209eb5f7a142787aa2f426b6c69ea86958e5d2728ff1b0fe3b37d1e1bd9c9117b305398a07306429720fe9753321156167ba98354a02994e60d505e28a30abeb0e3f047d34a2012e88c29eb170944b7878bc8a32ecb57ea2b2aa8c7007b80c1f839e9e2691cef955a58bb4586a5f99757ac7e364983a5554874e6263af9ec6c425a5168dab81343c6df6ba56ac74966f96c2cf9b643559a34cb0165315b45bf62d157c0450d63730e8472ed094e463c272cc15e5db0ad695263eb889d7e234dc6012ed59091d39c230ebaedb2b5399f4b4846b59d27a468de248e7945bd44b3050e6c2ae881de4074b97418980c2b2de87b67f334faa090d6cda1e5d64565b5086be87a306b68ed4f26429543b6f45bc93934cb90186257c09d0a19b7f860a8b874b9833774a068e0ed4832b03924933980e421e171917875938271a23f4986e11642217abcc40a327b2a9905c0b42584bc68f2c8d8f7b7cc1c3a2c95631aed5b208c625c321a7c3c16de7d7927dd172dc3b44f5ab1c0754cd7f9a427af52bb4733914368ae6d89ef05128de9779e3667667281b0acc236feb9e4f628ef5a86e0af748d10c96e1022aace11aceb420a6b13dd5a54729d2c0ea56613ee93491a12fd46257ec6034808babaab002d1579c8b412bc9362a5e17a6ec7961dc564ce62738850c6ff2f849e3114d8eec5a3b20593047bede4b237eeb539ee8c78a9a8499a78fb405c537e616c68215300a903ab2569594b34925ce7d603d2ed38942d1951a7c1d3332281ab358519c5f4cf1807c9a3871f5a6cbb77993fc2dbcc61c21259ceda38cdb8534c8a98c1101183f433d8dec201feb7f00f5513b2777e0a6823a902a89363756f63054c52f0143e50a72b6c3fc69c6e5edbb667ef35ab5ac50b7f2b24cf24a1c599b05a993ddad9cb2a8d9b872119cb11fb7ad0d3dc61bed9557b43ee3244b343c322c0166207424755b7e4cbc71b21bae69c62e09e8a2524d05668ed28197fcb401e661da60f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658207424755b7e4cbc71b21bae69c62e09e8a2524d05668ed28197fcb401e661da60071b000001a4ca4de60f5840869fcbe39566bf6422409cd04a7a1033d9b89a88e7a804fc5278b615bbbeb3126d36d787e1600942cfd343e4d10d9c8b772d32ad90a9f8152a51983890d82007020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040405e13b5953bfcb0a70292dd5386df75dd6140516c8bebcdce02d511a4afacc02ae0ee033275804709ad481a7be02c0037dc5a1037f56eb796bd023f53e050cb0c0040408f0936ce5952911a3a8a333f9d5a2d74b6fc5b5d237f8edd7f54db41f367356c49158a242cce6aea67778e433fae1475dc41bbd8ae31ab857dd530c3c0d1cb0b', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xda82833e58a50473d4449cbe76e49fe0b7648a9dd18ef57c49880e79ea80629b', '\x000100050001004e44c00fa7085a862380b0a1d644ba1d048dd0464357893c9094b704eca060b920a04832c9eba06d4c181d680b7c51bc4440455822a8eb972b5b318764ebcd264154a63068a4d2bc6532b1ca8a076c2473e1778968a9709fd2a03074486ba2cdfb69254cf5a6719313413b34446a0e6139832665635cb2208975839bd35a36e55a973b701694c44d038dc8b296b31b9f62aa1cd33c6959f07415134e825bc0887122207461b072971db999400ab89d014de5b064ba58631dbc78a6313598636ec57b359da20bbee35f50e3ce93d43677b61f8d6c0a3b56b278eacaa07c34f378777c96bebb41056f92368d97c857a90b76c480b8914a6267954013a618d996550ababdc2a68e696ef231048211bb91bc44b37a147fd36ec51383fd219116d5c0ffb864cd7cc3be3a434997a7dbdb2d572252526a0527d282ab7a8fe040b608a89eb33ab35d8822f4771b8590bbabca16ac313d114a75297998a360b953a8914b0b40b71871d1c8af40c14484a2219ba553d055bb0a69b2113a3974054ad8eb49c90551c79c4549877f3b810175133898407057f33898f74828752c9c25a268445dde0a42ccaba11ef856f6241465e6b8a99ba169130721757c79894711b99f83476ef956c6695399cffb0f474b16005ca31ad0c39e204dafa8cb1450961cc2cef4e99312c8078a9bba7b6ac6a279168c0030fb13c539f923a6667a1ce0bb01250132882bed6278ba7205e0f42d6a268694bc28efbbb7ec0a8e361b5a831a9c847cb0b89c98119b8413c14608964ba6da38d7d5cb4018a36f392d60d68f31b89fcfc45619574968da23bf214189e95274e87abd507c7a8c6fcd83037e07a75db5ab76c79daa69990c88434d93ac1e80529e325bf43c4b3e0426ca1987d5e17403ac9d676c5bdf6b9b21e0be0c7b34ebdc2296f58e55b3421e18b1a73963e9bb9c11e07c02cb1da58c115b3c540a87b10bb9362e596b2f67232126c02d284737c046607ba26fac0fa22863a95b7337009f60684350eb40e8b7808bc16b2968bcb7fc5bcc8b3e0a4b4a91e2a8d155ab9ae3a50e8b0b05593f7e8748a571531d8a5a9eea672b97386d5c6c90e567d67a62065ca93b4b486a166cbcb8399b1c1560e7c77f6a299071a37108508ec9cc49339a3ab70d61247e814b7bce7a7a51677ea3335de10c0e6fdac4623041e9aa959652455f2426d5293aa8b82a3c371f6f1b1a45424d076722990b4b849a9c89f83de06cce123263d91a58c5e4c67c623f9cc0846bc75205595f7ffcb4f2c882ea022ee5b787e4c18b17b652cab19e9daa306a468c67199dd4b1ac997988e4a09a5e15781cac1d80c93313f432af9145a42b35d8140adeb00aa75b2816ea4ddf1789be01a1d04a6cc8150f7af75a31b31110869612f28606f90f3ec5ac9f044452b3b38ebb404e0baf002bb03f32c79fd80c3979743aa3853918b7d3f82591a96b9e60ace6b45e118cac1c5a6d57ca4f08d01f4cda50e2ec6d7b397b8f2026fb97b07849ac1b253ee86c379a5acc670cb316e78f33531e7ac0672c2903cad7c789977137d70d31d63821c3c207dac4141bb7fdab871d0c74801b58145020c58a3c678349fcd34214f0b5963ca69dc58a31a40d07b78a0033598c12d06784cc8a5423e12151fac4583e81b92d478e69af5b0fe6f034cd8e26b1ce3fb64be00ff26af0c60999829842fa0f2b25e2556513ca82b8fd935744c0f7c9656d0739ff1228edd7c5505a8d391635b5cb30f8173a7b3acad9d9b7daeb529f7981bce8187c3c685268a7d21c62ae457f9870021a2106aa482bf2231f4ca49cbc3c23ae7a93d7473854d5530b5576a4e800b6c68dd5ab87f9c67ab8553cf89cb40d7ac77bb325973304110799f84b72a95a4f740889a9c0a2b6b74d7a65c7fe797720c564e4c73b6877297e3820d6594d85f733daba62cea432d4cc499e512144d9525d987a34758cb0d81ef28963239938cdf01bb8607c93599cd926afa38248b0505db3107458732bf357ab76b9c4511948ca459d5359c144955d74c1b71154b05f0b436aaa8ad7831975118155360da9e7c3b414aa86596c2d346c82578be9ab510c01a415cc55a5d0a3e8509dcdb9163d3663ccc554de03237917c244910d61c2650a7b03163284c757391fb844a024042f92b60200c7df3c226f4862dbb1c534b91612944e3fb46d5e9865224c4d4dc2b19e70a543d87a3b898fdf54b04224674bac82e78845d47719d57c8f499c1bcfdc6607f10441e2cdaf06452bf0b95ca6b2ff32ad9e230bc1b891d96736ffc569946a70f02b9302b7b57fa22310006b5480a5382cc61deca755265425240c62f67ac9013abb8078c086a1d19bcd56e610d167bfe27b2d510956e0f0ae2219a8f209582914a5b27017650c31c3761e933b296aac3d6cd015f1bb7ead957c9cd71d3db70234d67bda95becc28b665806fd9b44a5d2c8db6a97d91f51f23fa3942a91bb2803816b2a8726912cf494df18a87d7045e7252b4b210c32eb28353668d4c526d1076aefe582d2d46659f24cc901a4e8c05a6c659ad887993de028a1b9a92a9e46fd4908698668a91caa07c40a0dd01748cc28e909c483dca1c75a49d6645ccadf05fab8bbbed9074ae71be66bb28fef27b4f95cadf3ba2f1753e26b9643bfaba71b0332bab3f8a6022910777393c30f9a61bec323f73c288be325f647903305549d305a5dc6033f806364c46a48f9b97d3f56da68c3a9c618a3f509e5ec46fa5f6bd3cf563d821610ff30c4907aaa270708439773abc0248d91e43830bd8159e63fc7d76242fde2c28fd900f6d291c4a39595d2a25755c981d231485b0978c369bfbe2b855d736aeb947ae7b6fefd84459674370d039e3d6b3b3ebce4ec3170b6b2de9414c3b4625f37135435b2e06c28f0ac9ab94786f9e53bb6b58381037c60b28b66f5a201e41cb1c8687ecb81bfc885182d45c2ec9244d97b1c5831085d057ae1277ca9babef9c7dd488c7fa1321a42983cf73c47b83aec4d848dc015b57baa29110b5f54a46c04844bc3302177aa1d9540480a22d66281a33cb3d64fa290f5193ff7c5f54b929546073f57c13692982316537f980791b5448375935d6da592bca864fe09e6c040607e08e43bac1d4c570f5613f5bb3c04d965fed36339725cce8788c326b9be2c955d0ca85cea51c38423ef38010e24a111b0cc1d549712e6677bc120e42233b1463351d430bf9451be03c4d7879af628338db163483e8a65e2bc9ff9c3f6ec117879054f4f0a10e9271855b76906c7a34860ceea53c64234e3d683ad0e317f2b179e1fcc717c20a66a6450cd19d58994e74a183d44bb7434ccb49c84e07b585a93bbd4f982e2f18680edeae120f41baba2d28a8a65d1742aadbc4dc9ede463f3be9678702c5f5b15bc4875761dadb65369f07c8b898339972bf1a4dbb942c59203e77f6c2003807b0c92d790f57a2d28c07b135fb1bf5f86c8c4be5807e5f675cf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658203e77f6c2003807b0c92d790f57a2d28c07b135fb1bf5f86c8c4be5807e5f675c071b000001a4ca4de60f58404d79e5d1d7acd2e0e6039aeba4e9cc17741766923f6fb1311f367ce49dbc20710409965445bc24cbb7157b8e48170c76a50e714746bc6a80fe49d1327aef030d020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040aea414318c3bb32b2551f389ace59935277292415d6f52affc963024e4f3e7cda7aa06e9b619cbc5724573b237f7bc993a1940ea55bd4129931b0864be409e0f004040ea438f65cf6efd038e68a3044c561673551200552e8e64f6237cc4acde7fc9254a805803f2f91da1f5b734ff7f0209edd5162f44e7a960b72187dcea2b22f70b', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xe1ff448e73c69334b44092cc0236d789be83da500e83da6f51b1bb2f20ef6965', '\x000100050001004e44c08b501ae1779dbf3704328436959c1aaf3828bbb4c51c1c0b92631cb617a0fe4cb81a655dfa96bbd1749124e969cb8cb3699bb6ae7c238f493bc91383f5e10c8d3b8e77089ac2e23dca79703c95aaf5121206e81bd0ec792402d060bc641271223755adee6b9e32d01a838748f3430645f37c21f19c7d67798c5973a0315ac3f55ae5f8b498f24c5eca5fc1e8c11c26a9030545d6f4ac789cbc14eb2bce66c33b471b1945184ef20b570b2e82869f8db1af34a112c87634f49a2402e3aef49ac388ac0c9553b1e441b055c78a412ab2f3c7780fd8b9e6c424d2700c417c1c08cb113674baec25b74372ac06d17240d851d2f130370a686ce42f6ef9a6bdd2c52b8622c8b53adb503b0e85cf24583e2840113db9bf0b510681c87a9f258717f817c001b9cd6163d0745ccd9302e5994df1fa33c28a76076503fffbbb81a173e61770e10798a0019d7981bbea5b08fb62b6b3b36b5a4343fc8414b449a1ba089fc8e7bb1830bbd24032b601190f36a1d6d91b24f07bbf99015ee5cca5d5532af6534af2a450f90bf5848b25c94ecfa6907d258647242977105e69f97248342ac16213aa693569580b10b85c4e126e8b99b9e1f42f39141a825b4337b07b20d5bc4aa90aef8b7be3815b7941386a9b4e90fa9476e0319205b405785434a1577452c9fa7c96ac83404ba49e037220a2465ebe7acb5f4b9bf3e27a00837ad1ca26841b01e9b090a8a825a8c6783578a02f10061d30658bd897f3aacd89c022bebb2dbc3c2f398170b6432ec7c879272c718fb31664331a8c85a55db990b17bb5ee6299916498b2482075f838e48922823ccc2a470bed432013b1b2bbaa0d6de00766b66343a10a4a1925eea56530112eafcc0e559a947070537bd9860590904c075e36a9521c90434237c75b31263e1bbfd6b730be4c7ce5cc0ce84212b9d897e3560523c161e73bbcdb5523319c31e2d59253e90b99f557f87ab36fa88521aa3fe1040aae32c3d0a25567524bbbc2594307c610621a200513d2b2360e1b9d6b19967a555be9c29022d16967a1bf2d3a921ff33b1011087caa23dba494ee8b9d729120d8d41118c43879751315d2045d282ded71617708a14824bed3ea779279ac10c177812b58c64556ef256d387a51019aab08086bd0f2bfebec2aa376b4d99b5595d9a99c47a41fcb41c66cb6491c74ca330b936775816487b6ab53d2bc418df13172aa42ec1ca7ac25476dfc4e8471bdf3ac47ec229d3b8b08be3819212a86f0822a33a909a9538ceae3bd3bd2be17799b37a2b77154a5ddaa881277519b2b059ebc41bab0122c495db58a1e7929a6863c8bc71b70d3c7235c0534bfcb47358a70cbe49f92075fc3a8adf78556dbb20fe156a4bd06665332953378aa1595884d2384dd48353fa1cf96f608913a3e9bc11ac47754dd686bb746a131842c5519a2910557c7f747cd6aa9a51c0d1bfc190df514f2fbb6bb80aae64790b21b6f15ac824d399c92f39f4fcab9bbe819032c855831a6660933db393a4eb5193f62bebf6300e0170d2b7bb9319bae4500c4ef307a2fd7c615e0738910390322170315ccd4467f0b6c23be08b20a188e92249f8870bfee60b0e02bab63794b93e14687681596eb6cd34a4d530039af68706bf3815d18d318809dd96746887c7e5215ec54a85882f8cdb7fcd1ff5be97e6e3750009fe3a7ac2bfb548c30f58f7b0f22db5f6444c0855c05bb900015a4241e288f0f9c514f8a85de9bcee84363990c1e199ab3c9b7adc7cc26caec6815d5b6cbc19aa60cadf406b895c822d5223ee10a3f8b13a6cdd693bcf170f9b64cca3297dab47caa0a688f64c1b41c977c417ba159442799b52f9ab9571064d26a6afe184276875ac3825fb53c1605e82256a41e55bb3d4407b184ecaf46424baa068f20c03ab4151bef3ba39d3c979ac30464508afa749d6016aa368c165c41389b574163f180bc10b29bea55a4f61c43590719eb2b8b860954f25a6881c00ef18bdb596659dc53a470cf5e5609a8cb6215ec62a6970571a5727c254afbb8797b9b9542a227448580d106abe4c2b5fdc43eed2138635598e7c3500ba30d9c871b21b853fbe6542385b1464819f3091292c7add2a2bfbb8a11129c2f09423e1a38346145a8b762b61a859edf94a1fd565cd4509012220be7ba19dafbcc3ca18c2a6746ac996193a826bd175b9309b8f52b96a3f93b1dc53d9a964279c0247118574ebab291ab5569f682cfb8bcfa000969806de8880db8db759f2493c5d525f72135152c0502ea1ec54b1670fa8968f36a21712d4f04abd9465ce2592e1fd96f697c191d20cbfcc5646ae0a453e6945eea0a5e391d37e206af00725df0ce9c0619677c491e478f14a926b63687eb2b73e4a44cb1f72c42a7ba1c9764b31970ade3c782d805ab9a69042bc86b29751f1bb9eb953cc1b6b258d6c9ff9789af67c49ca0ca97dc7041d756a2145e7cd80450989e35860dc9f5a76e7b72cff34438f1871fb7c713fc3f55b07671c6199632b6f2069078819467200e376594d6dbaf59d9b951ea4dd6940eb194018196b9f83cc7bf167b08e766608216177acef975ab02b03af5a645e97865e84614a068b846815cbd674e6259462f2a664f1696f8232be4764a04b7a3a7263cc6ec8b5d6b98dbd996d7b5986170394ef57d47b841bdcb9a0503c5038947bf46a3ebdb8cc2bcca2c891151901130c49e333b584194b46d2448ad698ff521cf25915107974c839831549813aa7b8cd7136b20c528f2c22c203c2183865ae8f43bf0dc8c28192173a84c9b572ebab529f1f98408215c90f35290d52c0ab251ab9ba60dd71bb5b31e9618577a314390ca6a6ae566d6c1407b185da690b38e042428b38d5ac565d8133325136ef3f297a0c1838f53a78a043abc9441d334c1b292bb6cb8198e4c47d3880e7ecc703fa3cb11c0a348917bce961855e274926c5966e685c96a2b4092c7bc66288b967d19875a21a325f8a771b4c24df7343c675865b184a80aca8430518b8ddabcdcc84a333932458a6759d015c4627d9010cfeb3c7ccd539273d24fdb2768288a3d55978e91b64227da3127e899b9b687ce592897884dc53b6c5f0a0ce5638e21c95bfecb319e3a5c179a25d6c8819d4886cae0a299949392d261f74c47dd755526c56cfb8c6ddb975ff9f4c0f7e45549d37c64d59589a133c0ac2b428c395f2b99fdcb660fc7b86adccedc45a677d8b6b1ec7828e92b738959c3d46e6792b1b5d20ebc9350ede3b9d44205adbbcfb4fa675d954a9849a70d4c1f733591311c9f3b8264eb8062cef27cd32059a4f9cf1c2cbdcab84257422049898515019b9612836dd17a229686fa3f3362b045f8526ab635b0ff9fddabcc223262c3e27e7fc8101b9b91edadac6bed70d5022b879aed7c3bc4932c4cd5a5acab883d3e181efeebe8390e20f25f4adaaa1a1ab079cb1228efde93baae6b25337c8e2ac86838d8523a1bca83f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820f25f4adaaa1a1ab079cb1228efde93baae6b25337c8e2ac86838d8523a1bca83071b000001a4ca4de60f5840791325196b32847c9c2c374a047e9b997dfa0b552f99d4dd93227d2eb2d3698163e13290a2a9cb43e2f67f7fb551bbf9ab1c34939eecee8f52f0299c4206fe01020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040402cea3fc611f1a8f89301c812267a6b65c8b7b856c3e3f72d73ba123d98f6c20a92a4777344a70fa51ac3fd2df750fd7c052f7a44a31995aa38d6734f4222490000404014e79ed47806f925835791ac0e27b1eb8681a0fa4c02cecc816d8cc875ee504289dd1d3e8e60bb03a4d3e02f006c6c61f5d56a6dd8f74e4c7979a0e15a90d00d', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xe65455a2880ad2db95aa73793e766b9ccbfb9a6aac04582da612d6974ba42ba5', '\x000100050001004e44c0af8c17c25c66737aa0fb8207122b27ffe7291e6b3df550c3162cb2a0cc06c63bb84df5023ca6071da554c4031dbb3374c08141f510c37f65cfe4000e12f9999de405cab60a297724d85291b5e2323a6cb97a81af561748a8376143453117041f3a090e4f042dce08a628eb485d0779f3f016938b9c8d1120e8d652ce4c6525ebafda311bd8d99ca79c4e09d9cd967b22d318a12437b4e26763bd4677cf8314d29c355e65ad27fa5e16454410ca4575aa0d6819253af1539d4c9880e2107aba4736b7b8880a9666ebaad55a483cc33872d49cd7b372bdebbca5b8a4826aa54e562764b30cbaa7883b427862c30eca47ad63c822dd857cb52906e187107f7b8d4d54cc032b7351133460815acb4a881ea07bc4e858d9aa8f3d9764f9bc7957c223eee32b60053799b5a515c27f07f880735b4f6db908327a6c53266e5c154f88a58a2c689c4483645af5a396828594c4280bc48089f290334a4d0dbc7739a1b89422a14714c0eb3b4b254231a4b07c0b1a61c7d866ba019510a1b04fb4459e292bf8784383b56de7372ae2eb641c32563a434097f05cd16a8f1b6067f2832897b60facdbb917e9ab55813e57c66b7cc1c642f7c0e1b1500e261ec3fc4674bcc97e22bbd772cffc991b892aace5367abe483ee64a1eeb202be68c4d3b901c92504b6a107f42dbbddac89efe15009dd4c2fc23c6be0c7e100ab1e73aa4a527197f291eebe8c11e801c25037b1d49b9f15ba4be6bcaf6c8cdb132c41d26054330627a5b0a01a0c16c1002a9164912b26b78480ca46718742cb33c40763da477ed15bf985473fc531958e79c0f5312ef8aae94c54149486a25b039e48514158915aa3b1cfe96ba65d7359c80a24b270b23f3cae4d41257173bdc16b4936179ef186d27c484b19c0d4b186d1ed8453164ca577abd4c396835727c66a493c45627be836a04e140bb060183c4615c222783781a17a7678f3b686b5080dcdc7e835a48738648b2d003a12948a6e29b2690c7ab143ddd144079b33f7082c7a2c03ded534f374224dad34559b87dcf7273c0481b8ad4486697155806bb0325bfe776784915918354af8fb06229fcb389721a930345c2127cce7b7ad64c26995bcdcb534e7a3383138233704a12556930af227d373a8e2b903eddc346bbfc1c41b9687e9214cdfc73f61b8cb37c12fcf368f3070b14a4c3de9a019514861b030ef6ec3d1ba03ec0b6ac92170dfbfa3cde1616598acf21aa39e9e85dab289a6cd23370b5501ff8b6c741af0dbc8b62aaa06a6a0044ecc6b282752054befdb1681c36305ed048e3790ca597be3e13bbb9593f1d460122c43fb600b931b0691f79947d80437ea74031618cc82ab2228ba50bebc958a479ca07150b8c719e400a1d60446fe36ecf603c680a05fff2cb0586c27ea105ce3284656164ede2ae245b70fdcc5dfb6106c0b1c970e74c65bc40358a4eaa536585c78f15ca3bb5b96a05e4ab691120d2a08ed81b00a107989074516c21ba647c7c7aca830a43162a99627e32140659c46c57b72d5902b75bcc9f48777f164f0782bc2e8a2caba417381c60a7015f51db8bbfe7519bf96ff3f7690bf92fe6ba65a9572bf58925f4d0598ae8a5bde2411092ce0117fe5fb72d0252a8ad4b918511f14d3e459d5252faad9920efc6fde561122fdd2a980013ea74cbae082879fdfa6e6feecff2ee4eaf1a1f3285688b08f46b6944c0c9a3bf8ff6cff0663b97a645d3b337825a7927607c63436ccb50378330159fc5921f148c0050a52a7b27cf78791d00a488e567d6a7b172db2fe3ca0497e6155ea7af2ea8b2cec0306c71a599029b881c0f76f72f334a8914e4c080a478267bafabec29a36150b0ba0d16c57fa6319eb023b0e1170f23ac3c11bc924954615703a89f822b1e17ccd33a4ddf960f7cc52aa2eccecdd239829ab493cb6637924e4924c257252ee218bf5f38656ed15d5d6c7a038c8f30ea5047d38635eb240c39ca91f798e7d14343567cf319a7d81a41b8413b0aa1ce578a0a91ca407e0b30aa70669c9b80e746b3d2e30cefc46ab913c646699a8b7187e23033b7d6a7452c13f07907a1e157309477c944a478017116ac489d7a62cf556d24453657671b978a8a2a6b7fa37bba03710ddd804674e81a26f1c3c520c7a322c95a1376db517601ab8356dc40612ca1a26c0baa0b97a60c9a00d7946610b3f2142853e47e8787874b8393ced3c595479e850acfeeb2bace8175bfb929a2f68b4174aa8c7052031ac78a5779a7109634414e991222b50878b906b6c2853347213fc30283fe93124f2463ca7c539ce54fa0097275f2853c9266eb06c42440814e511881b65ba1da5f72047a9565097ca9b9b8947f06730208537658a1892baa9ac356b11613780d694aba7bb40e68c0379c36efb760a9b9c1fa983a911c96fe6c3472f846043a52ee1004f946ac89fb54cbd42973d42457169cf389af31a4c7fdc183fe8acd3418b24b29062de89451b1a6ce5340e562173e87621987058111040df59029898d13887c71866f3d999c6081a6f07156e443b57bf395a93883d24b8c88b1739e8bced7811bc5bb5e1d12372ab490ca3361a6ba48cc18249b1a65aac109cadb2cca68bb14baa1e8b58945f3332fe5593059bbbd4068bb75407e23c67564991d24cdd7d3a50ab00e501a190b82899d958888dac9701ac84347a96f932a865b2598384cca2242a8f455682a15d99cb209a57296176e6fdb91f6d887bc5042bfca3838ea301003b1f79248b481a419c44d62033652fa84d3bc7cc1b73ac110ced6b55d5cfc706a30886f4a6cc119bc23f7c425230bef5046b49a98e30b726e0ab3993b360ad821460217bf6c611a9466a02a861de98a65063df6acac5a2785a1e99e64935ed359571d78bdbb428d90ebc69ac3a2bb7ccc30946c6c2cc6c2ec6053502dffab036a7c60dce6b643b7b9ba2c3378c7b60142b2dc11967b692b8bbb880ec2832b86731463a166a2abba161a8fa363ead5a745a78525a8bad234b1160119fd114c69c9cd79bb63e121b397a410709bca3a1b6369e9b74b5c7308650f9e53bfa7b0b51e449aff54b2b0715ab88ca42ca3b31a34b8fac50d9ff40265353717ac4356caca799a6f5ea8aef6db33cdac7b2e1414cb2a4dbc7094f896ab056497f7ab8dbe5c49d6102038f225be4801ca24078ceb56dc680ccd034c9869a0e9d8a85e3c75f6a8379cb7102bf0b49b8295289b02c03b73b54abf3744117410ad995a4797e738ef3acf5fe2788c6042a5b19556b0ca5f650d3a59468ff945040909ca81ae44439296f0a9c5711c3f87a8ab7cb480ba6447449dfdbc81c4f508343ac72f15ca680d0b5f0ea6b602748f6024ffb535e0b505fc77bb4d87fe5fe05583529d8e639398c12d9be9f0661656cc591b0356d800b25d1dfc573433e2626680d959dd4420a841987add061d537e0ac4359b81c5ac5dbb282bc0eaaff746922ad4d4715a0af0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820a841987add061d537e0ac4359b81c5ac5dbb282bc0eaaff746922ad4d4715a0a071b000001a4ca4de60f5840064b85dc10dec249b9e0ba636fb58117d2f7a8f739255d2d32e4653f8f673b9a273223b912aaf82eb9145298009788f9bd9cffda17a61386aa69e8ddf7629f03020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040c70281a9604f8d7469cf6d95d45c57b83491d6521ede51dc20cc5485f9fd81815217bebc8d4742686d852665f1017df7a0b1022b00ee4b96e9c164c3c57f25090040403a0b649a2c3d72829a5f0e2ebea666a38a952f0c55a555c0ddf83d37f4beb01ca92c73214bb0d432dd469a331a220087c2400bb0a42d4e3a54590b0b0144a70b', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xe8ea90699d6d1bd2626fd7fcd300c2e120233cfeed61cc9f29c88150dd606141', '\x000100050001004e44c0dc8080c2a3c1b186546240128d67c49e5684d655643b579e590918b71bcc340630c4366b9a939aa372b15a95c9fbc544f0404da9f15e8e1987cb8b59e931cb21d6a325188d272c4ac6f45b022acef22b90b4813b01d88a58c1381d8a0a0d891c023cc837a7bf5f41b98158ca8b38958a4a644c5a4a9ca04bf1da2d2f014a2d1b70bb114f1ac34d7a9cbc7b4b5637489f6c53b0d8e70434187568eb1569011bff0115adf7b4ff410b56f3230c7b499a5833139531ec7abb4ae27f75d0aa0422059ea2625e943f57cb86af84270602bf4130c6b2e396d56c10dac48346791db65b6019439276f64fb54a9bafea35318714361c9f2231bf7ea50f09b72f7ab09759e9056b61bb5dac6b4f2954a3c5b668a0bac69370eba8504396be8b1c1489404df3994493272487da481295273835937153333c95835a8932583a113501b380f869e7a27ec7f01e3363cd76b90653a2543b189534f4b1b7809bb5f2694d8a379122898910ba4510aa29e8450ad4c7be83a01d5590c877994d8b6341b4a7cb2b1bebd6bb547ba988420ced3070cad2795fd67d9c90204cd69a38e9c4de8815959b04a8018e45346713dc026b1388e573a76535154e84673128b0ab622126bb7cfc9baf77a93c41fb168cc69b8ec324d3c2c8f41b44b7251d45130265093485d78d5b1b7db6da008e58091194511096620d4c0432c614a0d4a4e9d64a7f67135a68afc7b86681a927117977ceb48b3792a304827697f581dfac584f4c6b69ea47095269048a32f987cc48482d00c9c55f318be5628264b68bb2cbc2cb407361c4140a1011b8128ddfc284ba9a92907899d1531082a253d987959b79b483e3a5792a444c98ad141167449890c032902efac4d93a3693079b5385355e31a0df995dbc5b0055c4c9b3dc6d195a0d4df3ad7ab61ec1b0bda5b8929c634207d6430d1a07e225894f290234e5a46026bf0b7473ca891472641f3f147aaa04c04df388feb41fbf8506a9981946930d7032c38641876a15469a678147b8b13057c225362c42aa76f57650e9c638ea35bac81bb8695600a43314272b8f77c9ac56b198d9db3518d2ab8db8c83fba8b538b204f157672f0833f1291a2313df1f31d081bc0f989c119e2ce86214cdfd20930d408c5b60e879cbd7e1ac3003113e20c812c6c6dc06a8a3bd51cff743e4d2085c9b62e7484a3645a54222c7526d6459d76629ca5634d9ac7f9a16648f204fdc963fd5b8501ba747d327e00a431ad9314bbb18333837635ab34449bbb9cd610bec11846b7566a2454347c9ac1d8acc50252100560f27b4bf532420617147820a5ba12a2ba2937d22bceaaaa6559f006a4e24d0f4c26f915265305552a18cc69f5b0313a8c0c201f021b18bb88ac44c341ac26470122b69fb63e64aaa446115ef1d86aa183ce7d6084c1251a1c002bb73abc2a0a8ab136a4fa40748758c1a8bc8746d796e5126c1b873e473c6e98e0c682911961e3522d637c67e1abbbf8b700bb8755c7012a897971c69f922ab9fd935deed2917dd2c26d429564acc094c05b7f86a466864e6696c185829e3eac4098e8aa5ee135171b1aab710832e7a218b038981069cdec36b1a62fb8bc1cf0052bfa47a8ede734056beeaf5626899963810f21af6fae581d89b288eaa6bde4b0594f1ca0d8b4c067a2493be18be209e138182caef9a97370c0b6c31d70afec5fd337c4af643d0544c03e431fec0173f2ba88ee0bc40fac4cf6c810ae77023d195a36f57951abcd7da596f3bb78ef96452d6303bed353fa2c1350985331937cd6b12dfa7b111ae834c3013bb5c60618b004fc22bb922142d0a334a2e3904444b932256534b484c4cba76d18c0ddb0288253357f382607245ad0bac47ffc6c008679230a93bfa5c7c269a8714bc890427adf25281f05700fd32bf3078f5f81592238a80ae2b7c4b1448fb62939cc3648da71f8736ce3e476e94b9fdc5b9801f6334c960b63375b71f136d360ccb2690233337bad9863434903354c4a20014d81f344abdb46f7fa1c2e58194785490f34862f9719d838988b6638c45147a8560aa947a48f580d9fa584e1967a345b05b957241e183b7846236a2a5df2238069a5738c390dda03a8e41c6621b0c69ce30c566185bbb5c92df0622a0a912e117c117c7f5402bff002333f6c8dbaa70dee177d86c895a817822ab42d23251bdcd891908b2a6b87acb0b3bedcdc0e4ffa9c98a81419f31acc7484d6b395563879358bb17ce2b4e8b4881975c93ad64b3dfc9c7d271073105afdabbcf3089f5c32b2762bc8b35450ec419d307a1179f26487c7b401c35a0d81c46663b5dc748e402407be294dab07019bd1226b1b2429d67252e5ad87a31f8673b29f370a29420fbbeb60364baec2a00acdd5cdd3ba2f87f774cf4a9d60d2831ba9415a7cab6ac4b89c871cd1609f68aac19509b43e19217887c5acec38c8980ce94c16f551be76920980c0a95880642d11a5c620904d909b065818115345530947516b3404c2547b510cc8404e42f353ae643e01fc91164baf246c76eac82ef74b8ba03727b6622fb8c9253031c1f884471ae59b1c61b8dbca85d8221b528c2f093705080394814c76cb1b41613a9462cb1eec825fa5b5a10f9c3b941c02877069a30c3196546e1947675d22ca6e4cb7dd21c01aa5923aa96d1fc51f104268617b7c1fa162f5668a1db9a814d6b573f75e93f68aaa884e80f36b8705251c04c0474a025d074f4d889e8b401c6db89cc96aa615052a9b503cb1f45b0100b40e51711bb43714d69eed030ad8e453581211702bc37fc8baafe1497a1c69df1a5d66e205723510c7a64ff7390e6678336031bc566b4a585c5eedfcb94c631cf8e940733506a247b287ccaaadfbba11d4c386e43de8c1bebb59a83e53b4596c8712a4ca4eb78eca563a3ec302802c77fccc3a21079861f58db38551ce51883926c20a389d1b27241df2b2fa4441c0895970693a9e3c400d6ab0b477aaea251eff3801b2c4810b04343cfa793036b16a6182ae6121e1c2826cc3b59d4625ce15770fb39901b1bb3b1aab429945522045a3daca6fbbb754a02bf9f779c4e02ad18b53e06630630ab9e7a77a7ca9b88954973c748e0bfa64201185af5c885994cd8d31ce51d170de5a8ca1d69447d278405817993c87acbc592b0c02f422bd59f01aa7533f3256a0b15861a04310dc907952f6ad71951e93b982e3e61e206a5cbdd076de5c82e07b5dfcf88e29754ac5c48e9c98cb62a2a75c9b726a7b0677482c2e246d18c944dd15c05118348da90ca5924ca4852806fa2cd5e3654c6c89efa5b1f887b372f90a433b9326119e6c732bffd28d583376c864dd5288e263befbf4dd102799ecdb03ad24782ab6893b1eb068979cf9cf057a542ed12c3f2f4d5518cd8a599e50f8877dcc1d5ce9d69a4d0c90e5e774423a207c76c2ac3fb51c5e79750082929ebf257a5919026f2dc870263fd447f363d541f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658207c76c2ac3fb51c5e79750082929ebf257a5919026f2dc870263fd447f363d541071b000001a4ca4de60f5840e4ae93a530a0a80362d323564402b5977c5e0d7afcb146d88adf7f10dad57248183306173237b7095518d7545fce0d00192f7153f75c7062a7cc28a15b8f2504020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040b6a13df27a8eeaeb8096b6eba6fbb42e98bdcd4df2e0af0211f374752acb825de6a74c5843448bcd7b7f12972c5a091cf88227d2628ef8078f70b47756bbc302004040ad75b3b0f50e9838c303ecf46841773ada37e98264c25bcdda54600f9f888f40e8d97199d02fd861482ed0fe98d297ea7d7f3eb96744ecc9ba42c0c0482cb000', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xf807b52f8dc22da57442f25a8db087871a82ac2d38919db960f3272848623508', '\x000100050001004e44c057143596b9c59ba9409d1605d4040f9039afc4e40d5ecc62bf560b910c1da4ab810ffac3db382d0268abe40cc6a2832cdb576ab2d7241ed767afa2159d947c9cca3ce3eac823a19ac4dc33260aa5ee4650fefc023734141d9642b728818e4066e0003fe6188765203df8401654cb55318ba963e2657f991fad4b0068d55905625c8540ae48854e6b2459741151613552533a10e0d2970e86154f83916161a3cd850f54420a529b35dee795051866a0314132908858d07a18b69a9308920882cb078724cec926f6f6c07765cc915ccf2e76069cdb4fff32a95263bbb1a6889c99b327089018f7254de613e28b50e6c0293da9aecd023d1e83a4f26a352ea75bf638912aea0fd2b471468abec39a9d65751cfb79633429cb21f31fdd581c15fc6deea731bf699270e5959d0c75a9935ff8a00b6c383554dc99cfe20d89457a0c6b8b7f198f97b5a417dc71eda67902aa7c363bc325342491c6257e8655a2b951fcf87c5589ba3795086e85b4818c407b9591c60166a4cc8e62f31e61b1b80929aac3459c86c33f3d6b64ebfcc4f584bfd117a3c6101be7e165f2475f999ba63baa6caf82afa6c143ee2b2923c02e0b268e8a8385eab07a4696cb73d36ee777267fa4854d8c3889081785bb4621c7c19432a683150fe4d84d5c3b1bf8489e2a298275c8cc00ecc7ad478dd9ebcf55d86bbf834b5bf6bb4cab92b04382425a0b453b435ac91f4f040142231be5a7519c95868a373c5e23649d43a1c834b148a0ac130a4e18192c93726a8b945dd67614d316981c168e56068bbbf56a38419e359870477c7149596247f62c50b90051827f06f15804617d8d691747991c59a5a26ceba6cec84648955a9056c0efd602e3223be3a1b9648ac00012974481a14be663fe80aab6cbb4f92376f4324bb516bcb260756d7b478bb13b9a2c8919daade1c27341fa95787791098909c7e58a49620b957644d0508329c767363603f031671251aefb46091399a7229c26c77a7960f96e86f2a57d82c310994525c18d158a5e4ec08d5521a5d959c8ca05b212064301e30e2f90054d0b73cc4a3e85f2679a21212e139a11ea12a80ab2b7093a36f36259d2811af383ae03bf976b969f481d31ea508ff0733345249c741e739027ff27789572174b181ef0b07ec7faa9b4e9c889f276f45a51c05a8fb4d382054341ceb976efa7a99b589ec97709e4299d2197bf285806fc004df24314f6688952b87d314c9a429997478c0bc3f7bfe27845d4b3728dd09a7a273ee4cc81484882cca33fc1a046f477508cf3756176311512bbf3fb17808257a4a15c868b779ca5a47d598f66d71936a47229a8c6da708314372643364a01401864b4379f28cc1966579b2c42fc97ae4d509ad88b88ddb94bc8718b0cbb2c6619c780c18123b9765847cd05b8b83b0943de087a4d2a35518a1b9574cb78a7905f2832e8eb1e3534a3ab805858d671c21068b4a77f68083e754c95ae35c5ae1846aae3533ee30fb152ca3bc37a4f4cc6e262b8003ac35512b4d82a3a0093155be8c55980a90dc17f6a665055066cfa6c1d63bba39677038c693b1f061c7728a3efb9c659c130231c2675c016da33b52e748937b5c3eea518a8a205f9eabf9cbbf69603a3293a9cc45c672ea3740e3fd47fc567e0e5639d1d1278c35ab3a66c8c1bca33486510cdc0b92fd2bfdffc3e6814ec974b1d6dc56f6f026744c0399a8a1d859f43e52327c6ca57f382a28856dcf565857647ab647e99e0a91482188c73784aac7c82670b5ed39046497f71648eca07ac830c0250ca2372e87215a10c9a48b8988b5e381a557ef58d9f06b73cab2e52b78b466c6589038cd794bbb0aa4fb9a5282c1c8fab093e7cf6942c92571ab5b20c11b5620b50a8944b8325bf844563e3755179365aec7ac3340aa09eaa7dd3148c20e2113e240cd837b5a5e7afc15a2a9c185a7c1b7a1b86b8fb962f7445221edc64cb3c0435b8abd6117f4b64099bd184f5c5483f393f043bcdb5eb99fbb5079412a049c852c24bcec6c67b75c8a27232c695358bc7d7666827acdeec05719225ea8959feeb590b278dafe7345c50537116c80124abbe346770583ab1621aaad1909fa16c9ad596a54b768f1152de418906a868beb97df883a1fb028f3d057cc7c27083831e82b237f67442eadb309211245a19cb221024073c9af9f94f6451cc90432797338f108b162875c8fac4c64a069776b313c528347cab2f4c77a942ec3e4b3225fdc9cc1e01bbc1b852df36cb6100a6cc34b7a98c313a7c7d38e16ff2a87fed17b16de7476645c939f477748a6f7f0b1f0818172c77a7d058606dbc845c2430309a487e95bae162414fb0105ff02455a87357873151e749336a94f7ec96fad7126e1892b6259e1d043144e2aa0404547ec8a72348b2aae28f593109950c1eafc442f2080e9d02500b07c28690c42f8464765b45b50221bec8769136634b08b4e57cc2ee7483b0b005020a0cda30214197958de382103a9f0af68d6d7469a135b81779073425226cd536279c9a2279b47d5737e33b0f448963788bbe86d19078654c0015ccec71c765a50899ac44c078a9d632097aab16750a89ea7b18e9ca527f447e4a4bb5a55233e8ba444240b717e75761a642991b0730f8a39427ace534190f77c0818674d3598087bb4779756cb8115068c433a5a028d96571aa5346cee4120a50168dd150d5a29e4634874b764762e53713947aef1174aab795edaa618de18bcb727fc6924687538bcc9a3868954f44e65b7fd96cf9a46e5ae29d2a094129e35cb7aaaa69d801dd406e935637ad7ac61c52265ff600d0bb97c4357609d1876719c46db7bc65e5a9d0d54a34d26760a29b97d17fdc95cfe54a500f6372a4f482e0194e3e0bcad893ca82004625f64fe8f3aeda952344ab68162a58bf1923396340aab9a1596a7f5af53f114246d837b3a6568474d63a72735a37477c35d75ec0c47727815b63e14bf852145992538c36a9dd867ddc82874b670eaabb4309833f85a8038bd756421a4113da4f92429118d65340678d4cc270730c191ad9c3d56405dcb5596cf5066230ba37a1b6b4181623e6723a4177d0c03034b65f4da644ad364893ba21a4586c73c7700af78418eb5e389733143974af425565b11611cbc6e7502399941165603ec4614855fa495c5887b48c014c98413bdc970ab1273976833df120b326320a6760fe3b39173816e5ac0a6ac0519b899c6c447f09e559907168cab6407e7a3c7f75c57eb68968731111c62ed39520ced2610071455ee42ced6c355d81a00d8bb440244fe072086c7a6a78414ac6fb43077a171cc87a94b9ae5f181ec01ba37748dae3fcf9d1f60839b74d2cdd2b89d1895e2204a69876160c08474686553caa88ff8fac23832bf3b69826805b1a02186fa0eb925b69cd5cbaae755020b7fc3fbf33f46707b1c5b26172f9a5283f308a359c77204e4170ec7b4e3f702cf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820b7fc3fbf33f46707b1c5b26172f9a5283f308a359c77204e4170ec7b4e3f702c071b000001a4ca4de60f584049b504ff894c1afe1e5bf27b26372afb997046bd82a7acde9eec9c6bfa3e04fcf69d5ec7afb1674b3a016f32e285a856529d86d78de5c608ff391c42a722b301020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff004040dc1a4b89879eaa2d29ffe6b21245ce00a6be6e8319ae94d4f5785193491eec40265484026b8161d79d1acd1556fe76061b31d39940463cacf3ca192e3f7ab204004040c6e7eb3ebd84546e047c03d57a44e70e08be9268a12d18976f33f517e0293f7761e6795871292455c60bc586e64531b0193d94fc3c1a6f6f4fbc037f36e98609', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 0, '\xfa188311ab480a076ce7607c65c69cab029439e6c22fbd07820417f485c1ca55', '\x000100050001004e44c09d74b644012d87f23a29031173e747eb6a8988cc086e9b3438244b35339675c99b16e49ddd20bcef66268bd94802558fcdb037a24a940f25895d565b4ac34a6ea3cf2953ad3e59b21a40615f275ab11ab7c9733dfc91a385db4e8d1c948149a6ecdb3692b0827b455bb642af67d704c8f342b4b025efb5a387932e6293710dfb67210c324a009719303480115a9e709bd1d2414466c3f7e5b35a455bea9412b5a52d565ac1b2ba7cb5a50edf109e9a42828397715532308e738a44954b267b45306b2a4140872101b68d4cac3346006c6c299c429c34da79dea30f77657afa662d8c59587633579a2418dc146b3b3426b8d24a48e77c6773198759c99e217326fcaddbfa19bd98c23e1a20f35253e78b38308685e46743ac859e6193897046293cb4c699d3b374398dd875b9c22a4fe327875cf48b6de73670f1969339a57b228a2bfa0f2279214bb2cd76ac30ece5077169ab0c1335a52bc18ba51a4c9b748be5799ab97ea774c47ff24dbe452c0c11c28dc603454a05626a178c895481f9bfaf6bcca201804073b3b59c7c7d267a7e7a041f765b4407bd4094b30f201c34264a1b77996fe918f49561a68265134011f9e8248a04a0644828a20b4f483636ab48c3f596bd77677883870e1251c405f63a672acff676ad31fc7343071b1871597ae90b5ba36f43386d0c0490fb542591c21bb5584d79cc3b12c5a1b496c6d1015a07b8c7d3061ac3d7a12b936daf9210f7ebc870c315057ba3a56462563980199895adb6855a5525005a3c72d31d9212a767cbb95e546ec3cc44c61833fee5443762ce78b980861196c46245fe297253a9993464ca1b43032309995c9a76bb2436118cc11ec956bb7aa629778ed54705270420e606cb61f633038c42a2d85e18000ab7b6846af126280c77c74bc96a8675a6fa3590445a89c7cf21bcce39c06bdea13537f7a68aeaacd863a4558c983efbb80b837dc8906268215881c85915459349e128d0f2b5ffe77a26b6090b617c53094477846d51c77a3d816d39c9772f4c949e033df7474a903468382c2529335c5e96c2357444c0306084561b58cba9a4bbc3b5d07eca925a1a3809e568c26cd1b672947f5685ac14d3a871166c02c875ed39c433609839b0924fc8280d1985585ba219e062aaf0131f05c6114609d9f12cc548b700f698bc41a18e7895fe05c9389b845906b9142aa452f3a397754bed29938fe8b185233d7298907f781adf11057ed491ee5176baa401c9c629660b71b90a08e7486490c5bfcb9c8e93f921a88b2f163175c7828288c87792434774c22c01e1072247c0f970ae325a94add27cf772931d56305f010dda84afe59a2e2eba88b90b599cfbb45a2598aa8514dff0119621281721b9494132e7b22fb9614d5e15859fc566cff49bd820026b3609a3b37d09647ef9372e84e1c58e5776f0988f4fa7265a9188d521844822656dd063d1c03550ab08a8b4b56c8894b3480bcdb8283fd42424d71756f20a91e7ca8f6b2ca00b3b9c95cfd086019308c389bc1a58725100f93dc0214b8f6a8142277504a47396b175fb2a5994ba9d203cc173266c7ad9670d681161592a25026c9ef92d29f81cf74223f493a19f710834dbbc506d63ee0dfe06f614cd50a65a7e80f5a27b282083078e3cfe04708f52337837b3c731c000e8aab6277c731cebca63baaa6c6343c540363cc5a126a0e613570344c0d311566696693e0284d4d882535bca584c50eec9760ecc8f950c0b627b8b0db79870240a11d55183c4aea6bbaddb351313f7b4cb131edb24bb453a4b3171398a01a46418c637415b0542000062b33a4701c5b00ece0031477c013d6655ddf35928d903bbd321c0174e3b30c50ee0286d8c56812a0da3033125d48702c936407742a25c6cdcc2008dc99780453baa2067b80439be7776d64706d2ba06f3b059c1732de7c40ceee7c7982cc5035b767d3a61fb52a84bfa784ed33e12c248a88182aaac2efaaaca35b460e8a85a4d771e6e4734fd603633406c6ef24bd8555d87272c0e516ff65a480a22a0ed466c642c539e260f86b7628097cfd4091fef98ce8c4b0337c11ff20a92129cc409a5cc52d791965b267d489ace014ee722810c421856367d92481c541b94812005c290ccdd647e0fe5adcdc11dfc6920ac7240d425afb2580d6c197684a81e29d6942d05ac94728f42c85b05bc212ae94147bbc33ba9c9bb7223e740afd2f7748527321cb8a27c5540e2116ccf8b926b221f42ec1e0ed993cff228854b4f7dbc5e382275d2c8af45551f8a0baa4ca074b8422932d62659364294419f284a57b8da9621cab570a723cc5240d0d162e24a595fb61c7f45b2f9b299e5a654a5fc382a7357f61b42bb6b1e97550a49c20580c61c87436247aa15bac56e62d4ce5659b016792a8c96cd2c146d2fb46f7c9492dec3097587b88b4755954a9b55c77594521254059a0e5a539ae8cb913ab6e5f0b98ff8a7aa089691778f83649af64ba2127a1c6c7c7526e257b62c5c944bbd3bf32f008d47348ba23dc8ccf4e40d0dba928f273ee76abca5436263d391da1ac127054cffc727b82268ee9047a19c4e98d5472bdc265f9aa95a8793c8d7308b03893d9a95cc942d615444395c24fb176d10dc692316b3a8f6864b85695296c6c37a55f063112580c7d0328c018b4b35363344800db8994c97285698cca324e61565d167341b7975e339e8903711f8b4e15520c63cc0702b97d2c01f44868b3375023a7a6f63d4878403b4e74ba2a29c33a059b732bac53ae578b285989595c1b5f63847410bf534118e107838096aaac82310c02385708903b93e65d9c03bb60bb5766255e74c10a94a053b47dfa6abf14741bf5b6b3f48403cd921608ab6380309d2dc23a83bba965a8d7018678164908d39bd05037449727d2367b3465c21aa703e1d020e8526a7aa170b6a74c9920101efcb6de915a7eb83a75998c8fdd2cfe86a02fdea18bed9a0f4aa41ca2b6dbac97a63f7c2329673bb00a9dd44b686a4c9beb956a25562223c2db834b2d7cb145610b9a962ae8da6b1162bb30e2c1ee8b49bb14929c4aa9b40c34377118a89c53533b268ce0a76bda5758027198fb9119e616b20bb0e92bb3af4cb8c21569d7d897da324cbaec88f7b0947557c652bf77dcee5378c5a7c8d875cedbc8a243301ad97cc39b269db992821f4303b7b6e1bc288c00059cc7b16d2ec3da9e4c76564bf8e179a8cd0af0994823b5410dce13165c98d90d2a7476b008d6a4e1ce2b13ec0c7f855c71fe0806d58b64bb93a0fa74fb831040b872acbe834328096d64c9c6a2ccb5b8130eff1bad8b3807c59683388230d6a9e5eafbcb8cc3720355b1d219b3c5356c7fa1dbce3be61fecf773201a1e5a0ae009cf039b33b220d47a77b141a2c276668c5427fe3d8c2398e13ea06300394d473205856ff4c39f50b67f208f007123d4e15fdc2ad08e174c03030515a2481b409c2f0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc570658205856ff4c39f50b67f208f007123d4e15fdc2ad08e174c03030515a2481b409c2071b000001a4ca4de60f584020694ad15ceda4850495fb104c76a0c2d8cf8b93c0e7634dc0b94182b92dac2bc75e26f14e7a0ea73b2852c40a28f3900fe6c51c570b18ece13a26d2f4ac8301020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040409e23a7039398cc92699c82c802d76e65a73dcc3815742082a5105c34bd9224e73587eea2dfb15ffd8e5f02b3b38b88c26e97dea4d645a50f2d464fb5771a6e0800404012bce2c427b02c618b7445c76c8df47e8b3e851800a4a5e085f1126f5987bd892624c8172c46289b4a53f41300d9b7ab2393a8d855eae11996565ee0c8a1c208', 1807280367119);
INSERT INTO public.key_packages VALUES (1, 78, 1, '\x9742bf78712a743ba6fadde07cee814324585d168729a1f3914dfaf0d135a31d', '\x000100050001004e44c08473a5c1c7961f15cb49f0614556ca7b760829584ace19bc37bbbe638872ff3361db12ac71b415d7e7b7ab48586deba194336e78bb619a0a7c4427315000aee128048f82a5d1210a287c170ff44ff4b0183d5a86a552680213c4434964992a6c7bc6caf5b92af1e2b6a2a8b982617c365413ee36cf89c6cdbd6455b2a9036d18658202cbd64b2c173165df4b9f5fd965a35cb726325ae117216bb53d4f196d34f46808c60bbe5a45685b42e8bcbd87aa882690cae39900c146afc2f4604405a7b08289670b4319daa9f1e60d49ec5804353b45206e86361ffc2505779b398f9bb47928952838492cb2c6868477d9ab920c229474b329ffb406a2909449999dfc9b14b01b0d5f9aabdf976246bc8bee0c652ca207f270b0cf485591682184258c0299c623d7ab0bf9a48f8573805604f90247d6346112d80f793a8b4617b6e0f3194b1b4656da778294a9328010e5b61dc0780caa94bf28e580818542ee92a0af38342b789d3f75598c3898e9f27ee110601115c1de7c37a4788919661ed9248a93c29b9c0483908aa8f16b84aeb55f91e66e443576e68162ff1a0219657b3ea26194a24425d2362db4b54078cbd7f676dda1bb5f3bbf2107611861962dbb32f86cb5dacc79a112c199c8904a9100201a9aaa869bd9e954d17441ac764033ea7da1fa3583591515605ab60055a25401b235bcd028aa3b849279d0606f2bc8f174b0026baf31faceede68149c74f0cd48db657a94a75258ed81dc85259ed47015d53c5e411397f599438ea559b01236ffbad697a52fb771842063283287b8878b86ed65dc4901ae90c5ccc443f28b05f92041c8700838e903975997807f5b42fe9ae81a4a9a26c30b8c66aafe2b48cc61edf18173f21b47abc3230034945b871aab17b012262700b3a63da898566992fdb24a75b4bcfa321534ca449f1aedee9010c5a94a5e7ad7912c4b2630404a56e1a9b92e24c1006f80014c4c5132b3cf7fc35ee41748faa7c60c8021d43904c8622572c32d77a46ed01018b21a5c66805f8696cff9c25c3fa8af2f4986b3b1616598afea89a21e1be7fc8ae76977e2b45834fc46e4f1c70b4b594a23a03d0a94b29d20b20cb9c133bcbf66288b6bb60ac365ede39a31276642b9857df08bb70b4145e287e67b55ef2d23399a66ab523be07a8aafbdba99188301bec9aa0a149cc3bc7cf58bb72d8cd79772f188c3b14302ce6995faf53380a66632b0370f4440196f7cddb22812af924d06208683186d8c1440856ca76f6062ba0194df981ee2878185b672175cfa2a13053189d0335194551bebfa82c363a0e2b175b90dc4bf95a7f0c396bbfacbf3ac5271f81c75999cb22923d1cd910062c4ae98a26726aa73e001ddb1948c9cc238d8983e103c88331ba81778fb5120a5d73ab5328a3b8a56efc111a151a114475104f0284ae5502000dd0457791911396c102984c3b377a7a9ae496c55709a6c7c29f31167923380b842a4b20d79fe730623c8c9436c85f36e05bd2d1903a4729250031d791782a96c9cbb189a4a4516e51c16a9924563a34ab48b79c405311515e537578a4f70ba116781fb196ca1155b9e3be15f6a3edf56f3fb6466db5976270437191910db2afec4495c61f76d1c849e3f19c663ff30e05976d1a2e4d81b93900ecb5db99f2726b003577cb03a56297a2b27f97e500bf68f65dbfc9906c3d7fe6c2dd0daa4a5344c0587a928052681363b1f6a7a9d71cc3a888600f1b28e7b68c42b605538080a1949f995c65b6d16849563c9c337b001928fa0cccb04108bb2532741078623bc21f972c6e073b02f96176e72451c8cb96cb7c37c8a33a76aa0a8917e9756cfce438fed321f8d2cb6bd9a6f8e6c465210d79b86fb8dc5f7220bd3b6344aadb38db1c9389a91b43246104171954594eaeca86b8aa604feb46b5118cc1b83e47b0ad2c93976da428e108cfe6ebcdf505c1c14205788c7dce91427ff5716ccac54a7141f0a88a4dbcccfe14305e6c698ad671752656af908f63a84f9336a927a64771b373a34a71f2ac03aacc2b808ca93406313a0121d0394d76a7392b083552371e25a72d62221f019aa4def26312d979d6c1390434507c53761594abda053c54cb26182574e0fc9f4958c4068325dfbac2bf0a9c410b52da083dee543e814c2933296e9092bd00668b8cc0141a6b44b83c8eb1320870a942990013a4e003236099763a986dcbb8d365b1719252d268058a53005957663d350b5bda4f9bc004ca7921c4e21c62a96b73b477cf7436b5d8b21cb750010b9fc920a48a5511c23ca3e635ab37f518b2bcbf3ba5ba15817ec3818c862b0101d245c7b3b2272022899644b09049ddf4939e611ec789510ae26922d523aef29c889cbdbf72b1fdda796e57589028ce70b873de72255f797b3710880520ccee971a6c72bb9067a79e558908ea801c1b71a2a24a16738d703c2db0f91ca768289954b4f0bc0719822e011316248540405c84d06ccb378b8c421953a3a68bfa6541afb99f0d036434133bf01c2ba8487bb92973fef668029b4d6af912f59badad954bc4db1ab05b57eada87b9867f66cb42db1681ed7163ed633b2691b520d2544220b5e03ab6a48b957c684374f34253d48499a11692f31577668d5668432bc968c3638266288ba8631ada344fdaac37662766cc47663f038c0fd0cc2587a800fc7869c7761b816ebeb05a2b01bd4ba9cf05648a72f91b968c8ba2ec577f546d90f233447a438e5472c4fa160244718ceb03a690cce175017e814b5230b4e2028d90f37e4bc03bb59b2b18150bb254cc3b900ad1373e2ed03b06cabb43f50b1b0b823e5404ef50c05532315e115de5c43e2b46c3fce74d4a8418fe594d1f7c2ebf63a62d982b957a2f12f53265087695a61df88733e0c05e7161a3c7298ed299af1e6c8cc7d4b47f4849c1642511681e12199176a35f8af36b46e54991a36d34eb3abff0c67f33726de735c17cc019bac761e7218b3901bf50b04d1629750c87314b5a71ec990ed6afb6472650c04d9b4309530815834340e235cb1494105ce66d25cb5e576433b7ea33f28159c1cc07882240c747081bea8667fb9c3f8809908c403ba506e83b2db529647ae48703e6385a14978a9b557587748ccb66b8426cd0a00d3dd22bba10ba24f39af91a772ea5763ef17d6c85cf13e136dbf152c67b779c9162c404d041514bfee266ba33726d6cad43c45e99f471c99081d26853bdb1b8f27863d49479f7513e8b673986ca50b3c7b3f082b08b5356ca266d0839bbf397668279bf763946a164ba05510b6fc096c3a1b289e66411710bd5c05e46b10a0f7058a8232a3b53acaf8a9b914c3658a9fdcc68cf8709d8fd90a5c7c26cba129a1717ceaf02140ee479806805e3d34d44d77a7dc4e0d5c4a1ae3aba2f616748eda034e81e2b1e0ea145f95a20c3929aac9e855d358e48049e551dfeb216a0b3c38e298e69130393f62547bf2bf0f04114845826a201270458207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79a058a6a701582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57026b622e6c6f63616c686f73740358207ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79040005582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57065820c3929aac9e855d358e48049e551dfeb216a0b3c38e298e69130393f62547bf2b071b000001a4ca4de60f5840eee9fe6aa847489a408ad7de85ec2453113072a2b6470793d9019a20a3564f501469e228ff9cfaae49f6dc73f252bae8a333d97f29ef4ce77ed7175cc8ee000c020001040003004e06f0f1f0f4000a02000a02f0f0010000000000000000ffffffffffffffff0040402526e7b84a9a2ac586c686b45d4f9f1d0a21b4232eeec09bd7f2d101ef10987009768e04918f3fb556dbb7e05fd2595eb1d5b0bbbed1d5ad769ed3a05b18c30f03000a004040ca82f31ecd846eeb94b32d6b3cb34d658cd453cbfb97c1386e4af791ef3fc48c00878df2125e5d407923d2616bea64992c26bd002ddbed1b9e3f68fcdb866a05', 1807280367119);


--
-- Data for Name: lanes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.lanes VALUES (1, 'a.localhost', 2, '\x19cfed3fbc26d8a9fc01c143cdf7b1d4', 10, 10, 0, 10, 0, 0);
INSERT INTO public.lanes VALUES (2, 'a.localhost', 1, '\xe80985d1f5a12132b4e1b48a0a10ada5', 4, 4, 0, 4, 0, 0);


--
-- Data for Name: lease; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.lease VALUES (1, 'b.localhost', 39, 'active', 2, '', '2027-01-09 14:20:11.130276+00');


--
-- Data for Name: listings; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mailbag_usage; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mailbags; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mailbags_left; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: mailbox; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: manifest_evidence; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: manifests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.manifests VALUES ('a.localhost', 1, '\x845826a20127045820945d50e5d2dff6bfa130f1cb172e1c039afa248d04a71dab61af3c109b99645aa059015daa016b612e6c6f63616c686f73740201045820945d50e5d2dff6bfa130f1cb172e1c039afa248d04a71dab61af3c109b99645a055820f7086306eac00ea7a24af198ee384c6114a7009bc2af37fe1728c2c268ea3a0c065820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f320781a30158201bd46e127be0c338037dd2802daaa58e665d307d2541f2e373fdead9cec21c48021b000001a2f5ab25fa031b000001ec67bd39ff088278202f6970342f3132372e302e302e312f7564702f32363438312f717569632d763178182f6970342f3132372e302e302e312f7463702f32363438310976687474703a2f2f3132372e302e302e313a32363438300a1b000001a2fad181ff238278227475726e3a3132372e302e302e313a34343733313f7472616e73706f72743d75647078227475726e3a3132372e302e302e313a34343733313f7472616e73706f72743d74637058409c09f5cb5ed75bcae3780959fa00cce294f16569d031d341c52414ddc2389234009db656399893e597791631e2361fb640d6781710a4a395c29fed0fe3c5c70a');


--
-- Data for Name: mark_key; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.mark_key VALUES (1, '\x656e637279707465643a53ac9b9db730688684c06aa76211ab4fb4cff5f8ada8e4c558dda0be647d14920569a5972da8a9957c2cc9f98c361c0697bf85dd7f2d7a74e683d2c74435f215ec33d08367aeb37fdd9b7ebd62b96697');


--
-- Data for Name: media_quotas; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: members; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.members VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 'b.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', '\xa9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c', '\xa598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706', 'a.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff', 'b.localhost', 0, NULL);
INSERT INTO public.members VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '\xef11f44b52d06bee70249cb40cf437758b857ceb71c0b695931d691c831fc6ff', 'b.localhost', 0, NULL);
INSERT INTO public.members VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x11b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85', 'a.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 'b.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 'b.localhost', 1, NULL);
INSERT INTO public.members VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', '\xa9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c', '\xa598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706', 'a.localhost', 1, NULL);


--
-- Data for Name: moves; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.moves VALUES ('\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', 'a.localhost', 1799504386552);


--
-- Data for Name: next_names; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: node_settings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.node_settings VALUES ('main', 'registration = open
public_url = http://127.0.0.1:27480
codes.invite = false
sign_in.issuer = 
limits.retention_days = 3650
limits.registrations_per_minute = 20
limits.logins_per_minute = 60
limits.claims_per_minute = 120
media.store = a folder
media.days = 3650
media.max_file_mb = 4096
media.quota_mb_per_account = 8192
media.total_gb = 32
store.servers = 
');


--
-- Data for Name: nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.nodes VALUES ('main', '0.4.0', '-infinity');


--
-- Data for Name: notices; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: notices_read; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: open_ends; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: outbox; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: owner; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.owner VALUES (1, 'b.localhost', '', 3, 5036760228222458099, 1799504410924, 0, 2);


--
-- Data for Name: parcels; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: peer_rules; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: people; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.people VALUES ('8bd859ecbc061babd232693b00833d1b', 'dora', '\xe60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e', '', NULL, NULL, NULL, 1, NULL, NULL, 0, NULL, ' dora', 0);
INSERT INTO public.people VALUES ('8ff8fb5ffb8d9062d031c66a6ab6f1c8', 'carol', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '', NULL, NULL, NULL, 1, NULL, NULL, 0, NULL, ' carol', 0);


--
-- Data for Name: person_words; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.person_words VALUES ('', 'carol');
INSERT INTO public.person_words VALUES ('', 'dora');
INSERT INTO public.person_words VALUES ('carol', 'carol');
INSERT INTO public.person_words VALUES ('dora', 'dora');


--
-- Data for Name: pins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pins VALUES ('a.localhost', '\x845826a20127045820945d50e5d2dff6bfa130f1cb172e1c039afa248d04a71dab61af3c109b99645aa059015daa016b612e6c6f63616c686f73740201045820945d50e5d2dff6bfa130f1cb172e1c039afa248d04a71dab61af3c109b99645a055820f7086306eac00ea7a24af198ee384c6114a7009bc2af37fe1728c2c268ea3a0c065820141a36b4d927c4cc178a1e914f08106485d45da26fc57f67e4674886ffb70f320781a30158201bd46e127be0c338037dd2802daaa58e665d307d2541f2e373fdead9cec21c48021b000001a2f5ab25fa031b000001ec67bd39ff088278202f6970342f3132372e302e302e312f7564702f32363438312f717569632d763178182f6970342f3132372e302e302e312f7463702f32363438310976687474703a2f2f3132372e302e302e313a32363438300a1b000001a2fad181ff238278227475726e3a3132372e302e302e313a34343733313f7472616e73706f72743d75647078227475726e3a3132372e302e302e313a34343733313f7472616e73706f72743d74637058409c09f5cb5ed75bcae3780959fa00cce294f16569d031d341c52414ddc2389234009db656399893e597791631e2361fb640d6781710a4a395c29fed0fe3c5c70a', 6);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: refused_blobs; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reports; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: restores; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: rooms; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rooms VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'a.localhost', 2, 78, '\xa501020281582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d038004a301010202030205a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301', NULL, 1, 0, 0);
INSERT INTO public.rooms VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', 'b.localhost', 1, 78, '\xa5010202815820e60d24afed0d733108249216930793baf8795478c6ac08a82813c4fcc821df3e038004a301010202030205a301a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850281a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850301', '\x072ae70bb30a4cceb3fbb3c94bde44dd0ede5233f0ab96edf80226d40be89762', 1, 0, 0);
INSERT INTO public.rooms VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 'b.localhost', 1, 78, '\xa501010280038004a301010201030105a301a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850281a2016b622e6c6f63616c686f7374025820ba31acc42c3b2517e932852dd58cd0270d0ccec13dd3278f4ac75304230360850301', '\x660afd6db967bf9d7a39d38795dda49ffefe9fce9adde6b3da170d496b298bb0', 1, 0, 0);
INSERT INTO public.rooms VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'a.localhost', 2, 78, '\xa501010280038004a301010201030105a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301', NULL, 1, 0, 0);
INSERT INTO public.rooms VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 'a.localhost', 1, 78, '\xa501010280038004a301010201030105a301a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0281a2016b612e6c6f63616c686f7374025820c2532437c48e5cc20dc40fa8d3618ce947ba7d3f51e6e480de098e53db236aaa0301', NULL, 1, 0, 0);


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES ('\x027a3bb9b61ea627ab5a92b5d8c34f03d8d448348bdab3257135c81a4000b74a', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590776844);
INSERT INTO public.sessions VALUES ('\x0ba6a911a237b03d35e15a230f19a774c510f72c9dedc7628cd73faed7eaacdb', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590769623);
INSERT INTO public.sessions VALUES ('\x277e06e053d95d0f522dce54a954c86576d9774fbe923e9b8cd888e581f5f859', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590768853);
INSERT INTO public.sessions VALUES ('\x79defc972a0bde8a73627a7e78d3b296ac2e037a8bb27e4bf7391bd2f38e7cb4', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590779830);
INSERT INTO public.sessions VALUES ('\x7ae1f10725728e1587583be905c312f26a8d4d39e342d6b702c1040e13f68c9b', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590773495);
INSERT INTO public.sessions VALUES ('\x7ba6520915a39ea7b1040cf8917de72299d8d3d28e7e0bef536f83b2ea0d3c9b', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590767100);
INSERT INTO public.sessions VALUES ('\x7db3d3e5f531359792144a485b2a1c8d24f278ce52d7fdd27ce780e1f063a1e9', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590775909);
INSERT INTO public.sessions VALUES ('\x94f120597ce2727d5b5beb5406602bd47f25077e9b9d5fe779f2ddcdbe44f442', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590778463);
INSERT INTO public.sessions VALUES ('\xbb2ed37e9591980653e0fe998861234902430091871ad9c16281a7b68d4fd885', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590772281);
INSERT INTO public.sessions VALUES ('\xceca633bc4364f52c5d3e11aca2295130c3d381f1c755d9c3cee27154e3d3a97', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590770359);
INSERT INTO public.sessions VALUES ('\xe515a18392dfb09bdfb358fd8a5777db9c525a857f8277297bcc722b27de82ef', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', 1799590774469);


--
-- Data for Name: shard_lanes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: shards; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.shards VALUES (1, NULL, 'posthouse_92c61bf1_shard1');
INSERT INTO public.shards VALUES (2, NULL, 'posthouse_92c61bf1_shard2');


--
-- Data for Name: silences; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: slot_outbox; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: slots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.slots VALUES (1, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'b.localhost', 2, '\x86d1b9fa01fdac0bdcfd44ff038761a9', 2, 1, 1799504372328, 1, '\x9a66baae9a9e9119da8cb6bc1f0be8f2f55ca67974d8296d56934037f4c44cc66e691c7953d5b0126ebc6c3f33dad06f1f6d4a2100b3e71bbb86d584ec8800ac41c4b2cbca8a6cce56964452f54377e040421e82946e4647bd76b7112178af994ae88c8a0ce961be374a26771203f6a031efccd28902af731661bf222a6df0615c1eac38fb17acb570980ef9c6c65f8978f1f22acc8e110dd3e1bec45fd18a5611c6cb6e55af235360c0b7900e30d9830aee0a9ab2d25a15ab865bf2089b041f2de1be32af909efaa19502e4b8e2eb1b4ec2c5260ff2ce503eebf518f8b6f5d4c59a9135e9fa09e4cd1d7051a3b38f7253f1015aefbc0e010bda6f4dc8b2a641f80c0ca3115360a56c09f7c2f29434210ca683d2997152d111498864d2efa1b1dcf10c742b5838853a4f90b6305b322bb12cbc9ff9c68343bff9fb35d22db7a42c607dfd865fc5540d9dfcc40285deeb7aa0351a5950a8e972e49d07e37fbfb63ebd0eff993495f28d03ca538d066d2c36bc2e13597518a433a46615425cbb809cbcb0bea164e45bd8ecf3d6b38cdc3512a9ceba8a0a145d4248ace1e154f3395e1e81e5868fb7ea03801e0bdcde3ae9125272d7d42334abf152164568d7ad381c8a1bb611b8d8f487317c613daa2e7497428627f93b31faf6cf801d986f5b6007418976cc5385d6b83b85463383d81d9b0a73a34212db1ebf16030721c459f8', 1799504372328);
INSERT INTO public.slots VALUES (4, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 'b.localhost', 1, '\xdd50b9b06cf01e0ae5e6a004ba2de848', 4, 1, 1799504378515, 1, '\xf806d364b2b5e363cd3f5df863b8680fe2f27596b4a626119ced18b74ecb64362832d3e33bc0101ee5b91b0ac717e4d60bb09193ed36dd6adad77971c2eac99df68c3a713fa65610795571a2162714ad3203cfd8d8940eb068fa25b9b4644e28bb4c608cf4946400c5894928c7a83bfcafba5136b1d7ddb2c55093ce82cd84051f7443e8c541c478b105722fb21dd41aa329593f76c61067604825dc54fa6b80e15ffea87c7e7c83595c8fa3d01f86b70c0d172b27959724a0cc5251df4ba3f4d9e134f608d8e66e2a33667391609216278c89e12c23a8f2a1c993e587dd19a81bbe779ac90a0e897130742ab91521cd6db564c916118ed0775c321d1c1053233c03bf3b9f459061f156fcbbc958cdaaa2c3ae4290edb511b3dceab00b4ab8cdabe9b8be61df49bbf9fbf25e9d1c8b5261a5d1ec9795677fc5c500581d7a81b390a4323dadbb005f76e48fa155a16e98fbe907c999e0c2e42d32d1f436c0ec534dff5e0b16809b0e9e2f71d9fda8848b64d02aec2dd2596ed4f2348f1ad486d5eb7d088d79d0d6815c7e8c0bc15d120704994ba238c12417eff0fbcc7dc600fef7edf509087fdda68cd774e6c7fc73b0ed74e4abd19357cfe4634f72a67d8877f2bc4e3d8271d0c5f6e5f573e73a2b7dcba3c601f11be019583163f7f9c086658effacd429b5326af128f895c8433d02342512b91e35ecb36237ff0de1afeed3', 1799504378515);
INSERT INTO public.slots VALUES (5, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 'b.localhost', 1, '\xc35d48f3bffba286532b9884b82c53fe', 3, 1, 1799504379867, 1, '\xce6d4115cb145ec483bb0f6753df6efcb880a0ccf308a603ffe1b4c2d656a925a470ba9cb8b01c2d43c7f69610f32fa7e009507084d5392f54bc15e94732b253b03507025d4406cfb454ee85b3cbce01760e8ce03f1c2a56fb0498c28bf9b9292776cdd761e47b6c4e1d3a340fd8107919866f08893c0193f6ee67d3987b0334584f9dc053e77025f5f15eca796e454413c39f3a8a9af3e3181c9baae6a8fd68e32ba7f61c7cdb332dd5d588fb6d88ac2389f93c7925158d354f55aecd2d3159fc270c04cd9aacd232b85eddb40d05e0227c66ad6cd7d4d31741a2f096462797c125a3f58e40327f805ddd441a4228e455be81d174c01987d7b1ad35724ef8b17ed4bdad684da40e1589073d737265e7ca25d6486f1ba0c74c67acc179e6a837a38ca3e243a68838fedd630c099b835f433c2fdaced01ef9c901cb2141cba646b9bbc6232c49087831b7724a4e0d2094a9cb78bfcd843f1384172ff4070e391484ab72e985ac792f7cea5835ba1d57184c9faad40ce263068549866fc7f1540c2b2870b5f6a1350081d2c26595e853cc47823d3fd06a8e96bbda7ce4da4926511fc4485df9beaac6945a7a59c3401b92d8a3fe17fe64abbb0c99d95fa944f8c3dd478c148b1db3a85d200771ab41d570cdef91edc46bae82b0b217e2f751562134b66f425d233264f2639e2973bd0d31bf3266431718f9f6682af61b7e96b28f', 1799504379867);
INSERT INTO public.slots VALUES (7, '\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 'b.localhost', 2, '\xc323eb492211d907cfa13674497700a1', 2, 1, 1799504383259, 2, '\xb3922c29cc844d63ebabab96663e2fb0873b5694543b8724d81b98cc5d58635863b809b85c430776ed05b1edabf69206247a742b7d01ce68eafc4ccef3b5d5df8370b7365828207e8e094b46ea014a6222ed568aa72f42ad82bc16dfcca65837647a53be9896971b631dae166631a31c96a5fd74cf0eba0dd62a96a894f67fef75bc11c3ceda21236e4fe7a5607c4192908bc16cedb22f48ccac79a9b23c8ef65c1d4bfa96ef86ce643921696bd0b11646acbd360a85dd5fd88d3c35ac91c0f9a015ad58fa5dff63a0b7ac89c450c0fc9f316bef3a94c43f7dce206d19dca0ee7299c7635c40cafb1325cedd7329d4c550c7ea7b7e680d43856852a1f702cf2d47a5b1894e391194ccf7891cf962c945a0ecc8930e1add2ba21578be1971c36e515eb4ab3bf4da7bf48a9a4d0b75cf74cd4e048315c7c1af71aa09e871e4c41035dd9ca52cdbb105ede4d9e4ac2078d0520c69a7d55c44da21befc8cc6fcea83f1dd9d16edca10fae6399b5f944001f0583a5bc1bd99d6852f710f2f9bd4953388ff2e51ab2cb7f97ea7fc4c42a860cfcb196d974f3018cb34e293ae9dbe8a59eea7f9f9933c433a705cf2e98858072842af335f658e58d78df84469c5b54c3e5caa1d3024133177e9f846b9b25fa2d4712d8823fcd833385c99c96ff6a979236875bc2c1d414184ea2e959775a4084feed34b3be14055cba2b46fe09dfcc1be', 1799504383259);


--
-- Data for Name: snapshots; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.snapshots VALUES ('\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 1, '\x8601582032703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518593bbea26474726565a46a6c6561665f6e6f64657384a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c0182f131846189a18b1189304188a1868185918a5188c1897187018cc183818b1185f18b217186f184e185118be1821184618660b188b18370318b516186e18761827189c18331859182518d41892187718a01845181d18f718bd1866189b18aa184b18d318ca1883185818301618c4185718af186818c018431864184418ec0c189918c518fa184418fd18d0183918e5187118241891186c18481892189b18be18af12186318ab18f9182418dc18ac182718831820184c18ff10183b14187a186e18491844187e185318ab184c186718181873185a18641618c118aa081828182418b41822184218c018f813182518c7189518a418231869181d185518f118b718ce18b21884187c1894183e187f18b7184b1860189b18a918da18e4186d18ef18f4187118631835189c18a418d318b5189a183b18a81875182b18ad187c187918cd18b3182418b018a018f718a018df189b188618ce18d118cf1866189418a718dc18a918af1896186a1835184518d6188c185218f40718ee0218370518680818b71837182518e1182a1861121857185b18691889184b18731897189a18d7183b189118761872184818421840182f18e1185218a118f91894187318731826182f189b1824187e186e18e6184f186418e4188f18bd18891876181d18d9189c184918810318ba18b8188918ee186218c418a818e6182518f4185618bc18cf0c189d18dd11186f18d81896189d185218570f18bd18781827186a18a5189e18fc08186418dc18a5185918c018b21018f518cc187f0218ac187c0818b3181807187900187f18f7185c18a9182718b7184f18ea0b09183818ba1843185c18b118821318bb18751859187118801829182e18d3189318ad183c0c050c182818180d18b418c300186d080418d618c618381875187918561853188f187e18f200184e18a3189018ec189a1883188e18eb184e18c20c18410318b2185718cd18e9184618a11898187e183318b3189a18d80a183d187f18da189718cc18f01862189418c418b6182c18ec186a182e1848181818e300187d18e118c3182b18dc18881860182818c604184904183418ed1821182c1518f218a2183f18441826181918280318c91887186818cb0801187818aa189c181f18ea18a918bc187518351887189a182c18b318f618c018f018e21898187618a918cb18d618181821186818e318a70700183b18f318330518e118b418aa186718181854187d121823182e0618640218201518c11858185318f918a91836182d189a188a18b3185a186e184c18f9186d1842181a183f031833182618be1833189418c0182c1840188f18f51880183f18d618b0188e140e189f182618ac18a618251847186b18ab15183f185b185d187c18cc1895183a18601829187518d618b118f8183315182318b815184f18aa18b418ae18d7188d18261868186018fa13189b187a183918cf183618230f1826185918b7185718cb186a18f218d7189f18a418b71828186018e018741820183b18870018971893186c18f216182d18e118a218bf183818a718e70c18ac188a183505184a1892188618581872181c186c1846181e18fd18ab1870184d188618c3184118f0189c188a183c18a5188b18c5183718851871181e181818b418ba18e818861847187d18191844183618f0188a18f818b518b5188618cc1853186c1892186f18a318b50718d81888186b1884182718951418f318821821182118921881181a0a18621836183918e418a9182f04185107186d1893189c184218241890182d18a51863188918a4188e18c718eb184c18481887188d1869182a12188718d218b5182618ec08182718fb1858187418251854182618e8182718ba186818750a1018c41842185102184718f5188b1880182a185f186011189818c518c9188618df18d80918f918e1187b188f0b1852011828185318e21827186818a418bb1896188b18411843188a1845186b18bc18640818f70218a318e818d91858186e1418cd1830184c185d183118b2182018b20a18c918f4182214186e187b183d185d1865184b187e188718a018d118f118c31876183818c818f9188b18421886189c186418c91890181d081823183110185003183618b31896186918fc13188d18d21418e918e1187d18d81862183b0618561878189a0818940918451858189204181d0f0a1880186d1718aa18d71871131318620718c818f1187b189d18b918ab185e185b184f189b18a118c31897182918c918f618881018ac18b5181918a0188518bb18f418ca1874184a1841185818411873187018d018eb184f0b18b80e185318e418aa0a1895185f18d018321833184d181818b718b218f7185d18f518f4189718671856184c183018f6182918bc1877189a1818189b18581821189b189a187718860418541835187b182718a7186e18a01866184b18ca1827181e18611834186e18bc1842184418e1181918841889182718b9184c18b3185118721877183918e0188018a41833182318ba188c1833187b18aa18e3189118d718a5187518fb186018281832185c1861183c18c81118ad18c91878188618c61861188e183b1418d51881182e18b518bb18cf185f18fa1882188018b8185a18ed184a188a18611885189018a918d4182c18cf18d01898183218f0188018e918b5181c188c186618740f121867101885182d18ac1899188918f4189118a818d018771218df182a18280c183618c8182c182b184e18ff18b01822183818dc182b18541873187e183618a3188c182618211830189d187418a418db18e0181a02183718c217183218af18a0011881185118d4188518af18f0183218e2189c0b18ab1869181818aa18c318751874182a188818b118a018a2184018f1189d18a11820189c182918901818189e1826188f183c18e0181d189b18f118921877188518b718c118cb18bd1839185b0a186118c60b18d21838011865185407189d18c4187318d61898188118f018e2189818960718a518e71218b018cf18fb185e18b3181918411887185a18cc184518f918a0187218af185f18a318a818330f18281869186218c5184e188e18ed0d18ab18d91828188a18e01835189618ec181a18e918ba189d184d184a186405185a183d1828187a18d718cb187e189e03189518d6185218b8185e18b6185b1855183810181f1837183a18df1871189b18470918c018e818de18321823182e6d7369676e61747572655f6b6579a16576616c7565a1637665639820182618db18a01831181e1837182b187b189b1854188918591891183118f1186318bf187818991832182418ba1418d018bf187218b81829186d18cf18c918ca6a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a201182704185818201118b5188618a0187518181862181b18ff18f1181818d618bb18c31876185c186418c118fc185a18cd184c18d018c2187f1836189c18c31885181d18fe188518a0185818a618a70118581820184118ea18cb18a718d51873184d189718e9189618be18fc18c9184b18a7186118b418ae184a18c5188518b4187918811865184718e318ec17188f18f1182d02186b1861182e186c186f18631861186c1868186f1873187403185818201118b5188618a0187518181862181b18ff18f1181818d618bb18c31876185c186418c118fc185a18cd184c18d018c2187f1836189c18c31885181d18fe188504000518581820184118ea18cb18a718d51873184d189718e9189618be18fc18c9184b18a7186118b418ae184a18c5188518b4187918811865184718e318ec17188f18f1182d0618581820182618db18a01831181e1837182b187b189b1854188918591891183118f1186318bf187818991832182418ba1418d018bf187218b81829186d18cf18c918ca07181b00000118a418ca184d18f6185718581840181f1874186c18c418b601181c1886151833186b18a91864189818db18da18f8189a18da14184618f8188318ad18a718cc187c18f618a918f60e188e18fa183a18f71839184718b018c418d9183c189f187f18a518dd18a118f618671898184c187718b6182218f318a81866183b18e718d1185318fa18951827076c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a166436f6d6d6974a1637665639830186a18f5184c189318bf18f418bc18bf18a2188a18c218571218cd18c718d818c618bc0b188718731875185c18b618ee186404189c18a5187c18661871185d1822187318a018f118371838186a171853181818db187e13189f18296a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a1637665639840184718b21859188c18731855187e1876185b182e186318461833182e18a91854186005186c187a18fb18f918bf07186c188818fc13189d188f03171845187d18b517183718a11877184d18a218e6183f1822184f1870188f18a118c118e018a0188618c818b618fc1840182e18a218e3183b18c0186f18560da1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018a51218c5185c18c91218ed1894185318a91890183e061890081823185018b518f418210f080405188411183018f118c4189618e718e51886186f18d518a018fa1892187018b618e2181c188b0418b318fc05187618a818bc0018231824091876185518ba18c0182c185d184a18e418a918d918e700182b18c018b8090a18521863188218ca18ac18b80a1858183118ba18a618bc18680c18f9186c181b18c618c718f8189218770818841851189f18711886183618f9185318b418540e18ce1838181e18e318d71885186c18da182918ac186a185b18a1185318c9181f18c818b018f618d10b183918861822182b18d5081218c718b516188818ce18e018fa187e189d18651825189f1867183218b904187418dc187b18cb189b18bb189618391839183818f61884186018f6182818681821188218941830184117181d183518a118de01182318a6183718621829189418b518bd18780018241894160d18d3188b189218e3185a18b2188918a218e318f6187c18d818d5186b189b183618a110187218b618781846188c18821846187518cb18b2186e18e318dc181a0318301826184a18e80b18ff091861184e0a030818c01890189f186b189918b518c00918c9182318a4184b18f2182f182f188818a81891187718ba18dc18871819183f18cc091886189118b302185a188c1863182218c118b418661836185a18bc185b18dc18ab182a189517188f183e18e80f18cd18b7188e18ce188b18c518c5021819188618fa1890185f18e81834184e1861181e18891882188c18a91718a2189818e3184c189918201831185518a218b018a818201837185218f0188e187f1831181e1833181c03189713188c184a183c182018b81878185a05186918451418450518de1839181e189a187418681869183c183e182618d5187113182a1828184c18c4186818b618f5188518b5185218b618b518f61854187018c418820d0c1618b518ab0c182c18aa0118b918ec18c91821188618cc18e718a918a3185c189b184a18eb18bc1858182a18f10d18cb188018961618a1185c185a1718c118b418d118591849189c188118bb18a01897189f1877189d18b5189718bf18ab1823184418651843185918f7184c188318ea1889186518b21875189518a818d118a81318a0183e18f8188b189e184118e818b7187016186118b61889183818df18ec18b3183a09185e182318eb185318f11834184a183718741846184e18cc184b187318d3188b18de1834187318700b18801863188818790618d318a218a518d918ba18b0185518bb18d6182b1887186e18531868182618780818d2182b18b818fd0b18be1867189405183b185118901829182918bb18b61839189a0d1847186a18c918c2183b1830186c1855189518b1186818f718ec18a0183b1849185d18fd18720c18f9187c183507111818186b189c1835183518670818ec18d904184d18331858186d091882186e18fc188e18ec188418bb18f018e918c018e2187818b218bc182409187118d4188f189a18f5184018b318c6051862186718bc188b0c18b718c618f50e18331822182718a818a018ac18761880187218fd1883182a18ef18e3182118e0189818a218891896182d182f18341827187e185b18b818fd18e718561718eb18c61864186c186e18c618a118cb1866183118ca18b618fc1830186918d7188c182a18950718521868185310183218c118ba18b6182318cf18391859185c189603187818e7188b187318e81890189518da18bf18f118f018c618d2101859185515182c185e185918c418401218a218d518a0189118d618d7188118be18ec186018eb18e1185c071893184518be1839189418781865187718fd0318ba18f318e105187818d41834189710186518ca1870185318651822187318f318a818c118df18a703189e041878187e182318ae186118b81718fd1863181b17091834183217183e18f018c0184b182d18e218aa1878189718c31823182518ac18da184518ac18c511185018721878183f10186c1856187818dc18c7189f1825182618ef18d9183718a918661818184b18dc185e188b1895189e1845187418c4185e18f30518d21841187918ae18a31418b418b518b818d818570d18611846189418b518ca18cc18e318a11859183518d7186a18fe183002186b10186e182718bc1894189a18da188718df18ac001884188918c20418ec18a31418f5189e0618f9188518a70a18b6181a185818bc1860186818cb189118e6184b187f187c183018d81834183218bc186818671118d70c18a218d9189d18271897188418440a18cb0f1871182a187f186518bc189509184a18c118c7185218d318ac18ca184118fc1218441851181a183b183218ba186d1854183e18af0a181e18b318cb1858183a188b18c8189f18c11861187c18551821188d1830183218ce16182b181e1855187018e41837188c18cc18ea1884183518e1182d18640607184b185c18c30b182c189609030c1820184518701876184c189b1318ec18bc18d412188b1898189a182b18941820185e189618a2189c184018b1182f185218cc1822187718ec18a11882011855186a185718b8187818d8185f189c1862185a1873189b185518e418db18491878131872186918f0186618ad18d21884185318c8188818a518d418bb1825188b186618bc18971897182d1876189618af1846186e18cc15185618f91856181b183618a2188018c6183318ab188618f6185e182518431853182e1847050d18a5188818a1187018be184016185f18ba18f9189a18b718c5188b1870181c1847183c18971830183a189a187e185a189b184d18f8188a187718911878185118ce18a31885131894181f18e818a8183b18b018e5182e182316182018f218b318ba185918eb187d18dd18b6188a18761842187d03185718a1182d18a9185018e0181c1875001871186a189f182a18c6031892187e18b9187615184118b018bf18dd18351822187e182418a018af18db0f18ad18b5183918bd188a185218eb1850185c1883187e18b7182e189c182618f5188c184e18a418a71855187118191851185b1847182218a018e918e11823187818be18911881187a18c618a318eb18421853186b1869189b181918661840184c18f3186818c8185018d41895186918b618d018c218d21618bb18921118850118771839186d18da183b6d7369676e61747572655f6b6579a16576616c7565a16376656398201818188b18cf18231886188714183a18f8183b1861183a188a18f118260418fe1898151838182303185d18ff18d5181d182f18f71852111876182f6a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a2011827041858182018a5189818ea1868187b18ba1836183518cc0f1845185818c718a5185f187818cf183e18d4182815189018b21518320718d9186518c7187318c70618a0185818a618a7011858182018a918ae184c187018c0185518c718a0187c18cb186918db1827186e18a812184f1850189c18491863183318ae188b186b186518a118c018fd188218c2188c02186b1861182e186c186f18631861186c1868186f18731874031858182018a5189818ea1868187b18ba1836183518cc0f1845185818c718a5185f187818cf183e18d4182815189018b21518320718d9186518c7187318c7060400051858182018a918ae184c187018c0185518c718a0187c18cb186918db1827186e18a812184f1850189c18491863183318ae188b186b186518a118c018fd188218c2188c06185818201818188b18cf18231886188714183a18f8183b1861183a188a18f118260418fe1898151838182303185d18ff18d5181d182f18f71852111876182f07181b00000118a418ca184d18e40f18581840188a187e185118c3188d18cd185918cc183e183c186b188a18db18c200189d18ee071849186218670e183518430518fd18a618b00118671018f6181e18de1833189118eb18e1061891184918a10318401872184f18300a18290c18ed18db186418731870185a18ba18a31831187718931867189f096c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a16a4b65795061636b616765a26a6e6f745f6265666f726500696e6f745f61667465721bffffffffffffffff6a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a1637665639840188918fc18bf18d818de1827183018c818eb18c7182c187318f2185a187c183718cb183818cb031844186918df184418c6189c18e718e41836181d187018cf189218dc1862187a186718b9051875188918a0188d183c188018de1853185318fc18f918dd18c018571889188818dd1827188f1858184518ba18af040da1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018c518b2185018df183918ab185218db186a18f7187805183618e0189d1871187318a018eb18e218a418f804183f18bf18531886181a189b185b18431882185e183e181a17188f18c01847183f185518901827187418aa185d18960b0a181a18cd18780b18c7186c18d81118b218f8184b18fb1886189518eb18a518bc1889183418991829189318af18d318731875183a18a718c4189c18f1185618951841183b18f714187d18e5185c18ad18a6183218c80318d3188c18b418a40f18aa184218ab18ba184018551834184a185218cc18e8189c18cc185218ae18981819189f18e91855184618a002184d18f5187918b2185a1853187c0118db183218601844181d189b182218bb18c3182618b11887185a18a90c18a50c187918a41823188e1880189e186218b0182f188918891859186818381849185b1843188e18ca18940f18a918400f18eb08185318a918f6184518651825140216187f183f18f7182b181b187317181d184918ce18f018f7181d182618f218a3181a18f718a91830183718aa18bc18c118761899187218461883189818c7188a1847188b188b14183b18a118f618b41418aa185b0918351825185118d9187118841844186a1018a718a71841185c18af18b118f31518c218eb1838186b18b218b218af187c182a18961873183818690c18521868184918b60118471863189d18a218c31823189b18b0182d18cb1618d318a61819186c183318a818201818183f1874183118c8187f189918bc18dd00187f18ea18da18bb18af188318c2186518b118ac1850161879184018c61885186a18bb182418b518e8181d183b1830186718d018d6182518ed18b918c6187b188b183518b71875184718780a185118ea184b187018181849186e189d1844184a1833187818c6182304188518271841182918a01885186118c81818187c18441889187e18a918c518c0185818c018a1185f13184118c21864186118f3185518481866186100186f1418b21843182a18bd183200189718d11843181918af1823187118e818b1182a18d91821186118d418441823187418b218370b188318c0186210186118e418d1189918d3187218a418ef18651870189618d4151883183018ce18fe18f0187f18af18d9185b18c718840818ba188318ad18fd18a6184818dd1882188918a71834186a186c185618be18b11885185818e218b318b0187b1877188a185518c518af183b1828183f1875186218c6184a18c5182718df18e7182a187018a418ac1517183418f1182018a21869182a1856188518b818c70718e718731883184b182d18a118a518670b18ca182318e4161819183518eb187218bc1827188618d918a21847184e1854183c187318fc1844184218d418c518d013182915185c0b185918c5188118f818b7188b18dc1899183118aa182618c8187e1895184718c618d1189618c6041883187d1841183618681838186618e8184318bf0c189318b418f718e118a0186e1869183e188818bb18c20c14188918e011181918d3184418461834188c18cc189918f4184118231868187a184118281018af18fb188518c518d4181818db1871186818571831184a186718e707181d187b18b11829184418be1866189618751118211844182718c4184d18dc18f918201820189902185418eb0c189b18d0184d18a31856183718ce18f718a718b00918521850187418a00e18ca0d1850189b1889185b18f718a7187618f118ce182818b118a018b4187418af184518670e18e418630918fd1825187a18ad182018c118b818b61889188d187818cb186a189018c318e81836181b185318bb00182f1893183c18d818201823184918861838181f18e218cb181c1839188911183b12186218531874181c18ba1218b2185318b3184e186a188d18fb18d018c9186318e9182b188418da182b1865187a187a18b818571874188918db185618c918a218261837184718c218701867187318d91875182718341418c718461118b318e21870187a18df18a018ae183b18cb18a318f3184a18b318381829184218511845182c18bf186918ac0918fc185d1888186a0818ba189c18bd18da18db184718da189c0e18e11868187f18541872161880182418a2188c18b318cb182318b2185c18eb0703188c07188c183c185c18550b187418a218691855181a18b10218cc18d71868186118dd186418c5184018b118ad187d18601893183518291846184618e90c185e0a18ba1518eb1852187918e2188018fe185318a1186f183b1832181f184b18aa18441833182518d818c5185e18741884184a18a718401852186318ac187318fa18bb1218551843181d186b187b18ce0918a61875186318b104186a18981825185c186a18b418ce18421852183218e7189c184618aa1880182c189c189a18f5186a18470d187218b30e184a18c11886188c18b518f518a7187618f718a6184d182d171880186d18c208182f183c186e18f21830185b18a2188a1843189018eb18cc18f918d3189618da18d01884182818531870187c18aa182a1870187a189418df15184d18e418d40818da183918c31899188a1890186318731843181d183a1882184218a018a7183718cc183a18d718a718c11891188318bf18e31849185118f3183a1831187118a2184c18b918a71837182118cb18ac187618f618bd182d04185e188108187c1885189718c8187718e4184c188b18bc18a0187718711518861894188a185318f918ca18451860182b18ab1891185b18de1840189218f0184b186f18f21856188c184a1842189a185818e918b118df18c8185518fb01185918731863183718391861188e18ad1822186518aa18fa1518f8189a18b6182110187718a7188a181c1518dc1852189d18c40408188c1896188518cb18c10d18fa18a41886187b182618771870186b18ed1851186318de1857182105183218260c18ab0a0d151866183d18e60018f31822188b18fe18b1183c18e8184018cd189918a3187918b7183418ac1842188718ab184b00185518e6188518c2188a187618590318691886188518e6188c18df183c188800188f189918cb1118e8184b188518571863185a181d18f5187e18f018a518fc18ba186d188c13182e185e18e01503186418c2183c18ee188c18dc18ea18c518590218ff18aa18a518bd188f18f81877181d184618201840186e1885189f18ee18ad186f18aa141833186c187e1862181e18a718701018286d7369676e61747572655f6b6579a16576616c7565a16376656398201862188e189518b71895184f18e518bb18a5181818e91843184318561824184818dd18f9188f14182518f1182418881883188d1849184018de1880186c106a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a20118270418581820187c18a118c018f018d2183118851823181818e4182212188f1857182818c71823186818e1184f188805188d189818bb18db18e718f918bd189818ce187918a0185818a618a70118581820184718a118301846187918c518fd18e61218cc185918e3185418e9187d186118cd18d6186714188818f518a9187818d7188b181b0d1861186618bc185702186b1862182e186c186f18631861186c1868186f187318740318581820187c18a118c018f018d2183118851823181818e4182212188f1857182818c71823186818e1184f188805188d189818bb18db18e718f918bd189818ce187904000518581820184718a118301846187918c518fd18e61218cc185918e3185418e9187d186118cd18d6186714188818f518a9187818d7188b181b0d1861186618bc185706185818201862188e189518b71895184f18e518bb18a5181818e91843184318561824184818dd18f9188f14182518f1182418881883188d1849184018de1880186c1007181b00000118a418ca184d18e60f1858184008182818c718da188d183f182618d1183d185518d218f21859188c184418221862182d1828184601184b0c189118cd18851845182a18f618701830183b1819186806186018ec18fb18fd18e318ac186f18b1184a0518801875184a187118a7186b18cf1868186d18bd18f018c818c9188c18df183718b318a30e6c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a16a4b65795061636b616765a26a6e6f745f6265666f726500696e6f745f61667465721bffffffffffffffff6a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a16376656398400a18c2186a18b3189e18de18c1183b181818da183618aa182d18ff18f418b518d918f7185818cd182b187b185c187818b2184a18b418840e18541866182e18f0188c18fa18e418dc18be1870185f186e18a7041518fe18b018c718ec18d404185b18b6188302182718b20918911891182218a118d9189b0da1646e6f6465f66c706172656e745f6e6f64657383a1646e6f6465a36e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018bf185c186c18a218bb0c18d81827184e186918a418cd185c18651218f21866183110182218481839187318cb1892187001188618720f185118251897181d1841187918b618c5187e18ce131830182418b6185218ef18e01845188618a40110183018cf18b61882187a187405186b011882189a18f6189218ad18e818281828189718b4186f03184718ba18fb18b2183c18d518e81894189318b518a3189618db188d18d518d6182718a41829181e185f185118621821171849188d18e3189718801896186a1823186a14186118d7185518ed18d6183118c0183618a418cd187218251841181c1883051819187a184f18c4186018b6183907060a18231888184b181a18f318e50618fe1869184b187c18a718b1188814184f18ca187a182a187318fc18c01857186218220018db1864185c188318bd18d818ca187e18bc185b1876184e189c189c18f51618aa18b008184618da184218c11018290e18bd0a184a185a1852182f18ab1843185218c018ea00188418c11841182f18ac186a0a18e618be189618a40818ee181b183918b81859182618931876185318da189c18c41876187518401718b4182718a9184c18c4186a18461873186c18471318d8185618c8181c18cb0b18481518470918340918f6188a185c18fb1818186d131829185602130918ef001870188d186618501830183b183118db18c018c918e61886184918a907186718f71892183418e71833189d18a718fc1848183618c4187b184318b4185b18bd18d718a81844184b18bb189918f21318851857182118e9189a187e183d183318a218ac182318a01879181c131898182818b5189e18d2188f18e9188310187a18cb181c184d186018bb187018b41897187f187018b718641894187b18971863182b18b41867184618d61898185518691892187918e018d2187c189f1880189f1885181b02184c18c31819189b188418c1188418ea186f18b318721859051879184718f4185918a518a118b3182d18ab187409186e18b7186a1830160518b51831188f187718ca184413186c10182e18c9187c18aa1841183d188e187a186618f0184a18b9041871183418c718a018ad184218d9182c15182a18681832181b183618fc1868181c18f71848186218e318ca1840183e18d7183b185d18d8189f183f18a518c618d2186b1874188318f4183118b518c318c6182f1880186f181b1862185a189e1888186c185518cb18b70a18711718ed18ba1890181c1871182b18591890189f18c918e1186a186e1859183a18d60718bd1118511882185918d418a618dc18b00418e218b418a718581854181e184b182918a818b4186011186d184113181a18f318a018930a18b0188218f2187a182a13183b187a18cb18a4187618f9187d18eb18cb188f181d1848182e182018b7186518c718e014187d18991892184b18e7187d186b1857188d184818fb187e18d4183718aa0718b5060f18e91858187a18211875184418d2182518591318ac186f181b18b718cd18e0182318491866184f18ce181c1886189918ba1841183d18f0189d18b1185a189b1841184218be18fe185a18b8186018671833185318231825183c1884186f18c018b11894183f1877185a18f218d3188e182d1844188718330618ad02189b188e182b18fc14181a1879181f188018900218da189a18bf18ac187118a40318f4187818d1131833189c181815184c187318ba182c18521870182d18331863187f189c182d184e188518be081851181a18d71849184b187f1860185d18ea04187a18c118b20918861899189a181818ab18c018e818b803182618641861188a184718b9188d189318ba1844184b1851183618991867187d16184e18b418e0185f18cc00183f18c518f6181a18661864185218dd1869185e189018f01858183f18db187f185718950518b018651884071867187614188418a4184f1856189a18ef18f6184b18a8182a183518341418c018cd1887189d188c189518a1187b18a6185e189b18291849184818e91829186418eb183b18c018fb187418ea186718a01889181b18a8188318b3189018991893182b184618c1184a18c8187118b618b618a811184b18cc18a51883181c189918e7183418bb18811822189018b71845186d184f18c80818221871183d186b188b18671849183b18bd18601118c9189018f818491851071874189c1878185d18bd1881188018a31827189a18ff1834188718b31894181c18e71873182b185f18ab1863184f1887186218da161858186918e31829184d18e20118af1888187418b1183a187d18e8186118240e182918a018d51870182d18351889189f18b918fc1899189818621018e118d91871181f18c40718bc18961618da1851182218ae18831892189e18e9188818c505183118c2185c184418e318d518bc182c18d2187f18b718a61864183418f318a9188618e218b518401856183e18731881189e18f8188518cb18a80618c2182118c10118cc1855081850184b18b8186818ab18540f0018b618381889183018c818cc183e18ec12182d18d81893185c184e18b518c618ed18b31871181d18f11851187e08181b18fa18a91840189602186c18451870187b18d318780218b7182c185f189d18531840184218550918d41898185b188718a41879186f18b118cb183b18291896182f186c187518de1875182818cf18cb188c131863187b18da187904185b18f00318a31858011018781869181c18d4186f183318aa185b185318b2181a1850185a1891184c18d118470b18391832185918e8080a18f4185c18aa18940b1878186818a318bb1518cf182f184a189f18b118b718861889184a183d1831181c182318ed184b188018c318471848182c1415188b18a9188b18291835181b183118e018b3183f18d5183e18d7187918ba1861185a18ce1844185a182418201859185818b418bc1832184818f803185a187018ba185f1896183d0718c312187f1863184518cc18f80d18da18f818a018fd1118b018b1183c181d1318a7189c1859182800184a18e51879188118d8183b184418431855189718e318c1189418da188718d218921848181918d8185f1820187e18c418a418f6184718bd18d618cf183318f71892187318ff182418771832186318c41824186c18a2184018d00c1899185d18fe183a03161870183018b618a918531841181918ad185a18f518a818cb186a18c618576b706172656e745f68617368a163766563983018a21897189f0e0218a8183b18c1183a1861189e18a818aa18bf181b03188918df18821892185018b01847181e18cd183a18f518a418d618ca1837185a1898182e161849182518a518c3182b18df18d818b11826182a183004182f6f756e6d65726765645f6c6561766573a1646c69737480a1646e6f6465a36e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018f418c0183618cb18c418b118b118b718b018e8188b187618b118761863188d185a18c318d218761836181e18f8184c181d18a218b0187018b318c1189518e318b9185b1018ba185c1838185618c818a1182e184218b3189618bf15188b18341835186c188c1879187f1886187118b71831188818c2185618e718b718c718a81849183d1831187c18771881188a12181818cd182918a3186c17188b18b018c8081884021885182f18581882187718471832186a187a18f6185718710a1892111832184c18a3185218a01018d018a2182c18c2182918301865186c185518ab18931863186a183e18c31870189818ce18a1183318841887187c18e2183110185318c70d18d818dc120818e31618f118fb18cb183b1838184118e61870186b18ce18890918c1188b18c918fc18e518a818f71874181f18ee18f7184e185c1834183b188218d6182b185218330118f718991880186618e118911518d718b318c4185c18881824189c1837188c184518bb18ad186109187618b61898181918f41842187618c3183c1883183418ac1820189718cc189a184818a7188e18f11823187218d018941829186a18c118a21819189218d818e218c318ed183b0318211889183c187f186a18401888101824189518ac185810182418b918b918ec18c6189b1851183918a8184c18b11418c7185e0f18d8183b18640018b21841182b0918e0184618291518c7181818f0185b18c518ac18401839182918a418191851186318cc187e182b1848182918590516184b18aa18be184a183518d818e518c418f218d01839184a18331830182818d803188e18c518c5185d184002183f1850189d18db18d0186f0b183a18350818921838181c185418b8182318380d18181718b318b118b618a218d918f9184c182b188118a318a305186818bf18e0182b18da010018b51866182d18b118fa188118b1189b18351889188018741820186b186d18620118c618bd188b188d182404182918741829186518b207186218ce1866188e0718dc1849188d18b918ca184712183418c716184b187905181d187b18c218c118a31860187318b618d9187618b018871862184218cc18ad18b118d518671863186118c418361846185b18e518ac18a718b4185518b7187511189e18d8186b187d18b2183b185c1897188a18451889187418780d188518741854186718881843188a1874187e1838181f1518a2182a18481822182c18b91861181a18531880181e18c71821184f187b186218a3189c18d7186e188d185618b6184a1418c018b51867185318d418861895189f0618c318c918b118bd18f81819188f181b18d11841186a18c718a318d018341865184918a30c18ac186418ce1880185c18a918f81876187518d118a218600e00187818e71857184a183718981883189e1893184e184f18871855184f188b1853031847183b187a189818581849183b18b11860184718a318f618c0188818ba18b7187418411878188c18e418e0150718b1188b182a18c9183a18e218700a18c518f3061856187118c918bd1888188e182418f3187d188018b018b018f9183318a418ca01187218481889181f182818851857185b1871189e111878182d18c81871188b18d71847182918401831185d18ae18a7183d187e00182518a818f8181a182218221887182618f0183e18ce1818181f189418e41841140a1892184518fc18a1189f18c20f188018a918350718e318be04186918960618c2183518b618b71829189018421855187218db189e187d18261867185d18b3183418ec1845182718a01841184418f418361871186a1854181f1887183818bb18581819183b187518b018c518cf186718190118e21824182c18a6182c189218aa0d187f18611865182618cb181d18510a181e18dd18721831181d18c4186418fb18b11018f318c11887183918610d18d318641844184118321839182c18430c184218a31836185018c118651618c018bc1846183718cd18821844182418c2111890187f1847183f18b2186003185318c318710e0518a018591867184318ee18d7186018d918ab18301866184a030e18981318f01892184a18a818a418a3111854185e18320918b0185c187918cb184c12184c18521854182818630b1886189d1884184118ae18721835182118f8189b189918d9041418e518ab182b185918b605181a18710c184c181818d9181b186b18b418f718c218c3184a18a818540b184b183518f8186f18401858184e182618670318750718b71881183b18361832186818bf18bf11181d187a1820186018f918a01862183106186c18f418f21841188218600d0c18ec1859183218b61876182118aa181d15186518a8187715186d18ba18dc18b60c1218bc18dc18f21829184018921838060018d0182618b118cc0518581839183d187918b40d18ba185f188e183618a818a018cc18c61828187918bd18c1189318b718ec10150218b51859182a184a1840187418731886181a18c1188a18b5182a1896031839186718cf01183118f11518b1187718eb188112184218c80518f918a0189e18b918bd186a1878182c188c188118a618c118cb1862182318730118ea183318c7183618a5186218f118b7185f1882188818be189618431830189018e018bb1718e30b17188c187718e918d3183f18b305181c18c118d618b11844184518ac186d0b1606188b187b18ff1885188618d2183418a8181c188318c1183c1887185618ef186b070a187c131874188b187118e31018a3188318561887184b18c4189a1870188618c5184f188b187518e1184618c7189e184c1845182f001852183418d318b818c7187c1891185018ac187a186f186a186e18f91870181d0d1893187818b9184c1897186318a918c518a0181a0c1892183718b11118c91854185018d5181e18a518e018651854187b18531861185018bb18a9185718a00918670118ef18391819186118771882189503187218a618461832189d18a3189110188718b418851871181d18ff0618261878189418271874189403185418e41864182718dd18a718c30d18711845184018f3184e18b80c1839184418a218d2182318d00818641868186218d6188218bb189718dc16186018de18d6186018291218e418e217184f184a182d18ec189918e51318e81818184018f718231886182f188e18fd18c3184818de186f181e6b706172656e745f68617368a163766563806f756e6d65726765645f6c6561766573a1646c69737480a1646e6f6465f66c64656661756c745f6c656166a1646e6f6465f66e64656661756c745f706172656e74a1646e6f6465f669747265655f68617368983018c218410218a518f118a61848187a18f0184418b61868184e185b183518fa18761847182718a41834186218cb181a186918e418f618b918bc181c18fb18eb18fb18e118aa186418aa187612186b18f01891184117185d0f186618ec590347a77070726f746f636f6c5f76657273696f6e654d6c7331306b6369706865727375697465782f4d4c535f3132385f4d4c4b454d3736385832353531395f41455332353647434d5f5348413338345f456432353531396867726f75705f6964a16576616c7565a163766563982018321870183d182018f918dd187d18dd189018ff186f18bf1887185c1886181918e8185118d118a8181b18b118f318a61618b418f118b718eb188318e518186565706f63680169747265655f68617368a163766563983018c218410218a518f118a61848187a18f0184418b61868184e185b183518fa18761847182718a41834186218cb181a186918e418f618b918bc181c18fb18eb18fb18e118aa186418aa187612186b18f01891184117185d0f186618ec7819636f6e6669726d65645f7472616e7363726970745f68617368a163766563983018551854182d184218ec1868185618e9189318dc184818911851187e18dc188818af1876183c18b4185118a1182818a4185b183618d818f6184f189e18d718bf185418bb18bf18cd18e418ae18ab18440418f818c318ff184b18c4181e188a6a657874656e73696f6e73a166756e6971756582a17452657175697265644361706162696c6974696573a36f657874656e73696f6e5f747970657381a167556e6b6e6f776e19f0f16e70726f706f73616c5f7479706573816a53656c6652656d6f76657063726564656e7469616c5f747970657381a1654f7468657219f0f0a167556e6b6e6f776e8219f0f1989a18a5010202188118581820184118ea18cb18a718d51873184d189718e9189618be18fc18c9184b18a7186118b418ae184a18c5188518b4187918811865184718e318ec17188f18f1182d0318800418a30101020203020518a30118a201186b1861182e186c186f18631861186c1868186f18731874021858182018c218531824183718c4188e185c18c20d18c40f18a818d31861188c18e9184718ba187d183f185118e618e4188018de09188e185318db1823186a18aa02188118a201186b1861182e186c186f18631861186c1868186f18731874021858182018c218531824183718c4188e185c18c20d18c40f18a818d31861188c18e9184718ba187d183f185118e618e4188018de09188e185318db1823186a18aa0301585f983018dd1822188c18ca184018491886187d18d918e21886186c184418fd182218f2186618c418af18b6189a0b183a18a1185e189d18b41880184c18b1188a183218231855187d182918f618b518f8181f0518ac188b184811189d181e18fa5869a1696d61635f76616c7565a16376656398301847184f1890188a18f8186018e81884184218f518f6081854188218cd18c0050c186a185318c2188e18c4182018e018fa050c184f185218200d187018fe182618d618db18e9100e186118bb1418bd1899185d18d61873');
INSERT INTO public.snapshots VALUES ('\x8b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592', 0, '\x860158208b0b1a960f18d7a7594529b0ec72b88190b40ccf7966fe6c5132a51c06045592590deda26474726565a46a6c6561665f6e6f64657381a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018f318ec185e189c18c0186b18a0187b1834188d183b06183118a218cd18e418ba184718bf18261518ad1863185a18eb1866182511183118cf18e118a218c918ca183c186e187018ab18c8189d18d3188c1844185c1718b000184018c218c318cb1843141892182218c2186918a818e2183318ca09184c1823081848189d07184e18b518d418a918f918b918441830184018c418a31871186518e718ab18b518901829185f182718b9183f18521844184218b109183c1618fa18b51879182918570c18a50218c218e718321318fc1875181818c8183418d7182714187818a2184a18991823182318d4081834187218321840183b184a18b918cf18d31413185c18c918f6184318a618e81828188e18cf1843051819120e188418d91888131831185a18641418aa011822182f18e318da18b6185318b71218e2011826188418e518281847187902187918f718a518431871181b186117183018bb1822187818e60218ba18ca18471821189218a2188118cb18691879187717183d18f500186a18ee18e613183018371875186f187118ae186618a1186e183e184508188f18881862183e18b918cd18c7186a1830182218ca1879189b18d4186c18da1895188d18f318d5181a182d189418c618fb1838182e18d6187918b9185218e91831187518331870141896189a184318ec184d182f183518a01830185a18b018dd18a30218bf18741877121859183918e91855182218371718b0189118a20218ff181818ac182a186602189818ab189b1889181b189318e006181e185f184a0f181e18b10b18f6111819188e1831182318501846189d13183c18c8181918aa186a18d6184018b218ed031861181c188718ba18af1884186b08181b18b818dc183a186e18b918ca181b18b418461888181c181918cd18bb121853188a186b18bf18be18bc183618dd184218ad182818d418a9189918f11840181d18fc182a188418990818a818951841184e18d11842183718c2183c181b170718ac18950318991853185718d718ca187718b5182818cc1821189a188c185a181818a70e160518981894186e184318aa187818a718a2183518cd18e5186f18321867182218c0186a1829051854187418cc182118831839189118580a186418340c18a81418e818f40618ba188c1857189318f6185618a8189a18cd18d4187b185c189718a4188518ce18c818a91894185a1897185218f81880181a0318c318c918750818ed1838181817183a189a18b50c1856186518f2183b18d418e518aa181b18e0188d186c183918bc18f0185a186518690218b1185c18f318c4182e0618611847182018861118ea181d18761856189918ba18fb18c0184b1877185b18890b18b618fe184718bf18661854183818b00318701831188018c11855188b18c7183a18921836181918b30518a018f21835183918ac187818e91896184418ab18c0183218b218a91833188e181c184218dc18f318b118b01852183618bc011864188b18db182a18c60c1118f9187818401860189c188a189818cc183e189e184918c2181f030e18bc1887185718db1837183f182018a51318eb187b18c418fa1881184018a5186a1868187f18671895186118ba18a2183e18ac184c189318b41864183618b918c0184518631859187218d21418ac1848081118931860187f1893184a18b7185713187d18a818ce18aa18c218ac18a71893185a0603185418d618fa183d18a91830184518cd189018a618ad18871885187e181918b818d6189418741854186b18b018ce18dc186d00184518b7184418b5185b187e18e21868183318a0188a188b187318b70709188418f618d418cc188418b3184d0c1834185018aa183a18b418f9182518a5184212183d183c186518be1829188818b718881008186318c1186f184d18b31874185a00185718cd1860183818ed182218460618cb18bb18dd0b1846184e0b184118e7182b18930f18db18c91618fa182318a7183418cb183118d718bd1822185218b818c118d10218ce18f7187a18cb184215188a1894187c18991874187518c818b5185118a4188b183818c218a0187118b91870185b1820183b1884183b18a4184d18321896187a186918d11846185718e5188a18de0a189118f6189b187c0718f818b1183d18da186018c4182518c318a618d10c184c187118ac184d1861183d18691885183d189218d118221868187a189a187f184a184208187205185718fa189718fb189018c718851893187418d418b918af18810518850418c218471835184118bd13182b185f18c114189f18c618e30d1897188c187518371821181e1418ec181f182118e81895188218a018ab18940018ad13182403189b18830e18e918d30a18d507181e1884188b18b2185418e318cd18b21841181d188618811899185418e4189018e418b6189e18f218231820001318501824183a187718851856182d183118a3186d188018f518b3183a189c18571899187c188e18a71895189b18ff18e01886189e1828184f18a0184a185b18fc18e5183218ab18a71853189418ea187d18c818a5184f181e18a01854188f17183718b918ac181c18b718c8186c06188c1898183818f418c21871182518be18a0185413188600182718ef186018ba182c186b189318d60018ba181816188d187809189b1868187a140d18c2189c188d18281871185e18e8184a188e1844181c18c31890187518fd189618961860189a18ad18f318d40e183b18b8183f188318f0183118bb18b0188b18d01869187318e714188818db1831187f18aa184618371886185b18bf18d5186118c9184c1880182b18c118e11827185f18580618ea18261418a718971895186d1839185818c4187818a4189c18e518831873184618c918f818ac184018f118b6186c18791889188818d118b81826181e1818181e18e2184118c718b2184818ca18a9188b18b01118d418a2021885181b18820c18a718e4188518b018361830181b189418a5189918961852186d187018c718c6185b18c718510518e118bc183e187c182a06187318f51876171854182618a318d318480e189a18dc18c618741873189d18af18ef184d18a718d018e7184c071818183d0e181a184018641894187c18a01851185a18781820184110182b18ba184818ec18b2187d18ff189d18f0181a182418c918ec18e6183518da188a17071848184e6d7369676e61747572655f6b6579a16576616c7565a1637665639820182618a8189d189d18e61864186718661837184e181f18e1185818dd185818c6186a0f18b218c118f1189018c118d418ad186518d11876188218ae1118536a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a2011827041858182018ef1118f4184b185218d0186b18ee18701824189c18b40c18f418371875188b1885187c18eb187118c018b618951893181d1869181c1883181f18c618ff18a0185818a618a7011858182018e60d182418af18ed0d18731831081824189216189307189318ba18f818791854187818c618ac0818a818281318c418fc18c8182118df183e02186b1862182e186c186f18631861186c1868186f18731874031858182018ef1118f4184b185218d0186b18ee18701824189c18b40c18f418371875188b1885187c18eb187118c018b618951893181d1869181c1883181f18c618ff0400051858182018e60d182418af18ed0d18731831081824189216189307189318ba18f818791854187818c618ac0818a818281318c418fc18c8182118df183e0618581820182618a8189d189d18e61864186718661837184e181f18e1185818dd185818c6186a0f18b218c118f1189018c118d418ad186518d11876188218ae11185307181b00000118a418ca184e182418ee185818401618d1183218ef16183618fc18ff18c61839181e1846185d187418a900071875189018ef18a21824186a186a18601851184518be18fa18af18ab18e218e51821188318e518ea18ca18d500187d187f18261897187518e81868188c18f518e0183a181b18d51864182518f6182118a418951880186d185318b80c6c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a16a4b65795061636b616765a26a6e6f745f6265666f726500696e6f745f61667465721bffffffffffffffff6a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a1637665639840185618ea18c9182d18d818840d1873185b18d11818182318a7182e186018fb183818fc18940718f718dd18ef186d18651841184118be18a21873183e1852189e1847181b1879185a187b1896186a18ad18ea18bf186c181e18c0189d18a618460218eb188f188e18720a18b318fc183d18451865189518ad18be036c706172656e745f6e6f646573806c64656661756c745f6c656166a1646e6f6465f66e64656661756c745f706172656e74a1646e6f6465f669747265655f686173689830186a18b21833184b18db188f18761896185d18bd1848186f1878182c18ee18b318f518fd18dd1843186918df188a18c018b918ec186e18e3186018ee18e718f018c718fc18cf18f5182318541618be18f518d018691884185418d4181f18ac5902dca77070726f746f636f6c5f76657273696f6e654d6c7331306b6369706865727375697465782f4d4c535f3132385f4d4c4b454d3736385832353531395f41455332353647434d5f5348413338345f456432353531396867726f75705f6964a16576616c7565a1637665639820188b0b181a18960f181818d718a718591845182918b018ec187218b81881189018b40c18cf1879186618fe186c1851183218a5181c0604185518926565706f63680069747265655f68617368a1637665639830186a18b21833184b18db188f18761896185d18bd1848186f1878182c18ee18b318f518fd18dd1843186918df188a18c018b918ec186e18e3186018ee18e718f018c718fc18cf18f5182318541618be18f518d018691884185418d4181f18ac7819636f6e6669726d65645f7472616e7363726970745f68617368a163766563806a657874656e73696f6e73a166756e6971756582a17452657175697265644361706162696c6974696573a36f657874656e73696f6e5f747970657381a167556e6b6e6f776e19f0f16e70726f706f73616c5f7479706573816a53656c6652656d6f76657063726564656e7469616c5f747970657381a1654f7468657219f0f0a167556e6b6e6f776e8219f0f1989a18a501020218811858182018e60d182418af18ed0d18731831081824189216189307189318ba18f818791854187818c618ac0818a818281318c418fc18c8182118df183e0318800418a30101020203020518a30118a201186b1862182e186c186f18631861186c1868186f18731874021858182018ba183118ac18c4182c183b18251718e918321885182d18d5188c18d018270d0c18ce18c1183d18d31827188f184a18c71853041823031860188502188118a201186b1862182e186c186f18631861186c1868186f18731874021858182018ba183118ac18c4182c183b18251718e918321885182d18d5188c18d018270d0c18ce18c1183d18d31827188f184a18c7185304182303186018850301585b9830187e18bb18cd181c160e18a71825184a1899186618ab18ab18e318aa18b6185718be189e1841188a1885182418d4185718c6188a1820189c18621712189818fe18ed18a71118e00718b6182c18ba181b186f185b185418af02586aa1696d61635f76616c7565a1637665639830183418e61833186913187a18f218d41838184300182818300718d4187718b118b218fe06187c189518c9183718be18ee185d182d182f1881184d0c18ae18d518221869183305151824186918bc189b181f1898183d18570a');
INSERT INTO public.snapshots VALUES ('\x9389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019', 0, '\x860158209389ea86c6d1ac389e9dac49db8601da796fc1a25e6fdc7793f94c272fab4019590df7a26474726565a46a6c6561665f6e6f64657381a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018b718ab181e0218831855182718ca0d18b6186018b71880187218a8187e18eb18541838182b12187a18cc189918b9181c186b1865189918481518f518911894041895186818c318c8181c185a182318cf18a2189318f818501867188118e4183018f318dc184018d218b0189418d018a81862189f18a618b3183a184b081851184218ad18b61518311889187c183918d1184a181a188a1863184b187b182b189c189718d1189718b918e418b3000618cd1318921858151832187b182f18ab18a918fe1818181f18c318a61318f51855182b185118b3189018f018e918b2183e1874182b188a18b718b018651841181c182d186518c218df189918a71830182318340b18a3182d184e1880185e182e0a185d183c18e21893151827183018da18c4182c18ed187b188d04188218871864182b181e18ff187a18c6188d1856182d182418a018aa18f5185918cc18a818e8185918f01840187e18821896185018df18e90418de18c0181d18b417187f182218221827187a1856186218b218691838182e18d2185e1852188c18ba1897182218b0187a189c18a618dc18311855183e18b40318c2188b184b18ca18d0181d188c1821186518a018a91839183118a50b18e216184d187a182b18a718a118a818c4184c18e218b80518820518cd183b181f18e418bb18c5185018f5189a183818651018ae1860187f1882186b185b187318d31830184018c41827001868187318871318c01848189018c118c718800918fd18ca1018a518c718a6188218fa185418f71830185e18b918f6187918cb185418341872181918b918421872183b18d4187318b91851189418a4187b1865189f185e18db18a918cb18461861189718d61884181c18c0182e187b18fb184f186c061618991718b1189f18ab18461861187218bd189918fb186718f218d013188018821829186c184c186218c2182c0718c218731885185e18e4185c18f718fa186918a718941894189018db0518d318851897181e189a182118ac18f118b618c91894187118cb184818450918a10a18a6182518bf1886184118b3185718f6181a185b18bb18c0184e185b189d185708183604189a182c18b51887182d1118970b1858188c188118661835188f1842183c1856189618ac187d18d418c1187218f51822182518a518d2189a18b6185b18c018c418f91851183d184b18c21883188418711837185c18b918ce18b418bc184d0718c8183518ca1826186818381882186e05187318c5185a18a4186e18e2184918d5181a184c04184a181b18551835189818be13183c18af1839189718421218cc18b81851189f185300182318d718721318411869188d0018720e18d118a21884182218d0189518a21860181d01181c184818560a1886189d1897183c18891839184218cd18db181818e5188a1832182218f50618b818d6187a18b518701819184a18b01846185918441878188201187218f61847183c18641842189d18631878182f18800118ca18b81887182018c2182c184818e0186818b7183512181d189b18c518b518b118cb185f181d18a41828184018b1184418cb18231848183218d5186218df18aa1873189e1837182518ed186518b9188e182618a2187b18e5184518c218b4184c0018c11823186518c018aa1891187118841845071846183b183218320218301891183118e718ca186918981889182d184618a218aa18c4182b1852050a18ba18b1189f02182b183d18c4182b1718be18ec18cf18d518251878189618a2186918a81862185f18f7188b184412182a18ba184a18b418a518461835184e188018dc188018fd186c186c189715184518a918f718ab18e218211829186618e7187d18a618e518551873188518ac18ab187c18af18b018f418c8187718f2111618a318c9183e185018cb18c30a187718a018d00d185d18a2186c08185618b6183d18c018cf186218c603184b18c30a09182118ba18d918fa186f189e0c1858188f18b618c818e318fb18b4189e18e8186818ca189818a01879187618c0181e0318aa186b1819188d1618541018291418a0186d18b2189b1880186b187518a718ea182f188e1871184c189018b518b018b318e1189218cb18a218820e0918af18ec184218ce18ce18e4188b1865151837182718891858186d18d8181c1839183018ab182218f0184d189118f0181b18aa18f6187a183618a4188518af18381823183618b118b1181c18ec182a186918501882183c07182f18a5188218b3189718a4185c187e183118ce1877189a189e18e3111118e418540718d310183f1852189c18ad18bf189b181c18b018cb189d09187c18ad18f618ea18b9184f1869189d18f9181c18c218461852181a18ca18b918a818201840183f186918c31518b918fc18a118381851185c18fb185418c7182018421875182918da185e183418d3189518e51850186018ba187118b9187f18e7186a187c1886183318a118240d189918470d18f31844189b1884186b182d18f10b18d0189918781822186e18b3182a18a01820188418aa18b2187418c318f3182918b2182c18391847189418c3185a18e0189818a1185c18ca187d1883184f183c181c18a0189718bb1856182a18f0188f185c1862182c18d4171882183418c818461882121618da1828186811187905187a0218c9181a189818aa0318d9189018680a189518ff1847185818d718eb1854186718d6185914182b11185118a40e189918b71118d718190518d018331879187518da0c186918d7184818d318881864183618f018a718860318a8186918381858184418b11877183d1820184418b11853188c181b1850182a18b618e518b518cf189c183b18b11880184918e518b418841864186c185318e204184b18a31836184118ff182218520f181b18a518d60b18781318b80e18ef18d6186818c809185318b018d30718c8186a18ab183d18f61848189f188c188c187718271873184a18431853183518581822182618ec18ab18911899189a182518dc186a18c918821862182818a41859187818c20315183018cf188f101855186c18fe185c187115187518a118cb188e184718c618a11018bd18411867181d18d418e9181b18de18cd181f1861187118b4187b18c6183818dd18be18a31870187d186d18d218c418d718d9187b184b183b187118e418c2183318660418a918b11829184118ee187c18cc187f185c182d183618b408182f18fc186b6d7369676e61747572655f6b6579a16576616c7565a163766563982018b2187b18f8189318b1189e183618db18721852188918a518a118d0188b1318c018d318ca18ce187f18ff18bc186918e90918dd1851183d189118e8056a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a2011827041858182018ef1118f4184b185218d0186b18ee18701824189c18b40c18f418371875188b1885187c18eb187118c018b618951893181d1869181c1883181f18c618ff18a0185818a618a7011858182018e60d182418af18ed0d18731831081824189216189307189318ba18f818791854187818c618ac0818a818281318c418fc18c8182118df183e02186b1862182e186c186f18631861186c1868186f18731874031858182018ef1118f4184b185218d0186b18ee18701824189c18b40c18f418371875188b1885187c18eb187118c018b618951893181d1869181c1883181f18c618ff0400051858182018e60d182418af18ed0d18731831081824189216189307189318ba18f818791854187818c618ac0818a818281318c418fc18c8182118df183e061858182018b2187b18f8189318b1189e183618db18721852188918a518a118d0188b1318c018d318ca18ce187f18ff18bc186918e90918dd1851183d189118e80507181b00000118a418ca184e181f18a3185818401888187418ff18d218a7182f181918180a18811859183518fe18351893188318e5184f0918781843184d18e118fe18bf188d18b718f918a2189718f70718e805183618ee18c618b1182c18671821185418351825189018c718e518ac18931849187b18d41882186018b618d81819081118c818880c18bd0d6c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a16a4b65795061636b616765a26a6e6f745f6265666f726500696e6f745f61667465721bffffffffffffffff6a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a1637665639840184318fd18e9187918c21881184f18ea0318b4185f186a18d5184918df18d3183318290f0f18ef1863185c18ea184c18ad1876182e18ef18c318a6184a184f186d18e3091865186c18af0718371828187f18d118e318e118d918f91834183c18b7188413189f18f918c918181829187a18b418d414186d0a6c706172656e745f6e6f646573806c64656661756c745f6c656166a1646e6f6465f66e64656661756c745f706172656e74a1646e6f6465f669747265655f68617368983018b7184f1845181918a41838188e188018ee186518381876182e1861183a184a1879182a18411897187b18df187c1823183b182c18be0b0f183a18e5186618251866182112186718f5184618d209031848185a18a5181b18ef187659029fa77070726f746f636f6c5f76657273696f6e654d6c7331306b6369706865727375697465782f4d4c535f3132385f4d4c4b454d3736385832353531395f41455332353647434d5f5348413338345f456432353531396867726f75705f6964a16576616c7565a16376656398201893188918ea188618c618d118ac1838189e189d18ac184918db18860118da1879186f18c118a2185e186f18dc1877189318f9184c1827182f18ab184018196565706f63680069747265655f68617368a163766563983018b7184f1845181918a41838188e188018ee186518381876182e1861183a184a1879182a18411897187b18df187c1823183b182c18be0b0f183a18e5186618251866182112186718f5184618d209031848185a18a5181b18ef18767819636f6e6669726d65645f7472616e7363726970745f68617368a163766563806a657874656e73696f6e73a166756e6971756582a17452657175697265644361706162696c6974696573a36f657874656e73696f6e5f747970657381a167556e6b6e6f776e19f0f16e70726f706f73616c5f7479706573816a53656c6652656d6f76657063726564656e7469616c5f747970657381a1654f7468657219f0f0a167556e6b6e6f776e8219f0f1987818a501010218800318800418a30101020103010518a30118a201186b1862182e186c186f18631861186c1868186f18731874021858182018ba183118ac18c4182c183b18251718e918321885182d18d5188c18d018270d0c18ce18c1183d18d31827188f184a18c71853041823031860188502188118a201186b1862182e186c186f18631861186c1868186f18731874021858182018ba183118ac18c4182c183b18251718e918321885182d18d5188c18d018270d0c18ce18c1183d18d31827188f184a18c7185304182303186018850301585b98301868185e186118b21867182201187d185818b618550c18bc18490b1018b618c818821825188b189c185e1836188d1868182616187a18da18d10018fb182818b518f61897181b1860188f18d918fc186c18c718d304183b1840586fa1696d61635f76616c7565a1637665639830187318ea184718d7185418cb18ab18531858185f18731821187d18c418841888183f02185c1893183b18a1182c186d184d181f185518e718b81880185418dc18c918a518f518e3188d18d21840183f186f16185018351850186c141894');
INSERT INTO public.snapshots VALUES ('\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 1, '\x8601582097e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e5924cda26474726565a46a6c6561665f6e6f64657382a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018711418960718a20f182918b4189f021882183018d3186918a3181d187b18b4186018ca18ca18d718c818cd18f0188c185b18ac184a186b0618801848182016189c187018c7182b18b518280c18c2181c189718d3182b189f18f618f9185b186518911892184f1880181d18c51891187918821218c5188c18b1186c18b71881184718c2187c185b189718e50d18fb18fc184a182618f71857181a18e41856080618b91877184a189718d918441899186e18f2182d18b118b418c218b9187218a118311886183c18c318a0189118b818a4182018c3183118301875182b181e1871185618b8182218d01718a700189c1118e110187618e9189718b11880187603185a1839184a050f184418481895189e1898186a184318e6181a188a18cb0518ef18c818bd18f71880187118471865183018ec18a4183518f2181b189818c918b118c40b183018ba188c18e7182d188a18d7185e18dd188a18630418e018af182118c71891182d1865187f187218730718a618c0183618dc188a187d0f18901830189b18c918b91825181918b41875161867187d051829188b18d1188618b5184011183718b2181c0718b0184d185f18440a18ed0b02188618c318a218f11863189a0a182b13185b188718780d18411818184a1318be18e1182318bb18241884185318b4186918531843183c18cd188118aa185b184b1851184a18f312185718fb188418c218d9187118cf188f1897184a188118b5182518b11718b7188618ba18af18b418f818a818a718f618941506181818dd183a185d18be1855091418f21828188d1859186018e418f7182f18941879181f187818e71859187d189518a0184a185018251118361896185d1885188d081847186918eb1835183318a2186b188818de0016187408186a18f618da183d187b18381881189618601881181d184a18bf181d18d8182e184218731886188f1880183b185218641835184618b31849182f1875189618e9183018a1184618951823186818c51618eb181b18c806188b185d186f18c40018d7189518bd18861413181918d318bd181918aa188d184e184a18bf186c18d718b31618b118301895188b186418df18e618a118aa1840186518b91845182518581888186a187c18ab1718d8182c183f184918b31890183b18a102189c18f218a6182118d618a11854189b185718f3188a18aa0118ca1846183c18e0187518390518c518d512189c1861186b1865183c18c4183218ba187a18cb1844189c1837186a18b418701843185b18761872188418970c18d8187f18b718cc184c186d186118cc18a71841182618d4185118b718d60618c1185518750b1822189118a418b218c818bf188b18841843182318851718871856188400188318ba1870189a1835188418f618cf18f718c5187418a118440518a518b1181e182e18b51865181d18a1185618ea1858185518db00185318890a0918ba182518ca184a18d9184b182f18b218cd18b917183718ed18e30f18241873189b184818710518c918f018b418aa188918a8187c1418bc18860418ab18e71837151820186b18ce185d184118a218ae1825187b187c18b11851185e18e2185018d818650607188618ae08183b186d189c18c11897184518fb18bf185a18ca182e15182618bb18ae18b61849184c187318c20618b8186818f312182a187d18d21840188018f2031318871825184118211866185111186b1890183b186f1833011826189b185218ba18bd181b182918c618261857189f1863182518d818500218551885184918c518b3185e188b18711831188f1862187018c318b2120e1840185618ee184218581878131875188018a118c9187918d4188118c118c518b0184518991873186c1018b518d818b91826185a18da182d184316189b188d1879189b183801184a18cf1835188218f2183c10187a18c618641852186618750f0b18710518481844188218b518281839185218c1051832184118f018701824185418fb184218c3184118281868182b18981861181c1893184a1892188a188718b4182318f21827187e1829182c18a3188818a118311876185118ac18fc18f2185a187a1884187a1858184c1618421818183318821862186d188918fb185a18b501187f1875188c188918dd18e3101881185218bc187f18a118a518691835183c184c1871186b18dc1881187b18651889183518b91824188f18210318af0118a018a918ed18c51818188918d518811891183718550818881218d0188b1847183e1854182018e718570218b4187518831892189518be1866181c08182c18931862186c18fa188e1875161838184818c510182d18a618551892186a184b18af188518a218cf18791876187c183118c818f80b18bb18b618c818ca188818d4183a18731853187f18b118b506186e1877187b18731856189118b518c1182f1826182a188e1821185418960318a0185118f7189c18a81858189418a4185118dc186b186718641852181c18341895187c183906189a188b189818fa11186d182518751873188518a9186f1848185b189b188918841885181c181a188418a7188218a518a418611879182b18b018c91829185418c3181e18a2184a189f1841188018a7184718a11818181c18cc18d21849187d0c18f7185618b50b18b4182f18d218411871185618211018c718a918dc14186218dc188b188218cb181c187a18fe183c182518d318311826184a18d3185b18c81830188c011830187018c3185118a50718f8181f18fe184c185b182d1880185817183c1849188603188e1887188618b418da18b2186c181d18290d183f18540d186f18d3187918651820182618651871184b182a189918b1187d11001518f7187b188a18fa1865184318a0188918ed18411855185e188b1882185118d0187018fb18f11853187218380b18f3184318a518501845188f187c18c71853187518f9183a182e18ec1618db18f018c2186218310d188418c2186c1835188618aa182118e818ad0518f81885188718c618b5183318b2182c18eb1849181b184b18b218ff188418211865189b187218e918f6189a186618471318361859182518e2189f0518e918a9182d184b184818cd18f4091830186618641886183c18bc18ce18dd185c184e18ec18c3183718e5189f182e185515189b1858186218dc183e1849184718fd1834181b1826184f184512182f189b18d6086d7369676e61747572655f6b6579a16576616c7565a1637665639820187018c41872187918c718d61845185d186b18c2189f18b118c8071842186a18f51826181e18f818bc18d8182d18521836181d0f18ce187e07187018bf6a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a201182704185818201118b5188618a0187518181862181b18ff18f1181818d618bb18c31876185c186418c118fc185a18cd184c18d018c2187f1836189c18c31885181d18fe188518a0185818a618a70118581820184118ea18cb18a718d51873184d189718e9189618be18fc18c9184b18a7186118b418ae184a18c5188518b4187918811865184718e318ec17188f18f1182d02186b1861182e186c186f18631861186c1868186f1873187403185818201118b5188618a0187518181862181b18ff18f1181818d618bb18c31876185c186418c118fc185a18cd184c18d018c2187f1836189c18c31885181d18fe188504000518581820184118ea18cb18a718d51873184d189718e9189618be18fc18c9184b18a7186118b418ae184a18c5188518b4187918811865184718e318ec17188f18f1182d0618581820187018c41872187918c718d61845185d186b18c2189f18b118c8071842186a18f51826181e18f818bc18d8182d18521836181d0f18ce187e07187018bf07181b00000118a418ca184d18ea183a18581840187218ff185518f91841189d188b181d18fe18cb18aa18cc189a1824188308189818d513189318c9188c185e17189b18d918e018c718c718791855187318ef18b8185e18d818550b0718ea18bb08181d181a186018f40e189f1848187d188d18fe189904183818e1188e187818f81865187a18e81829096c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a166436f6d6d6974a16376656398301876189618fc18321854187a185d18b7184515186d18311844189201188718431875183b186818c7181818c618cc186a183318dd18a018d10b185f1878090318d818f61877181f18581820184018e9184318f018e518a918c818d16a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a163766563984018431892183018e718f318cd1838185f011875186c18b1185b18a518be185e1853183818e4189f18cc15185c188d18c418da18b81898184f18b6188c1849182f184d18eb183718c218b6186e189618f20e18f3186318c9188f18c318b018941218fa18531865185d183a186a18881105183a18cb18cc185903a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c0186c1873189218480b18a2185d184818c71856184318c118c018c6184c183f1863183b186618d918b318c118ac186f18221876183c188d18b1187d18e5183818a7189f18cb18ac187f18a4184e18d618c61418ac188018841899183518b218cc187018cc0b18ea18ac18e8182118b81856181918cd18cd1897182e188c18651861185a189a18a8181e1854181918ad18da189e18a91837182318ef18ec18bd1885187c18650e1837186b18fc18a518c318d6188b18a607189218a918311218b618c818c9181b18ca18db18a0185b1850182a183d18eb18a118e7188218ab187e18a4185a1887189a18ad18ca18ec189518b11829187618a518f8188d186518c8182018c4184718761860189a18b118b0189118601858187618cf183305186d1854184218bc0a1835186118db18591118641872183e186c161844189a1848189d183618eb181d18ed18d71820121877186c0518cc189518c218a21837188218dc185b18da18d307182d18f0185d18cc18fc185218a21849186c18d80918911833181b185f02071872185b1855184d18cf1852181f0c18461847185c171888182b18711845189618f9188a188e18261849186b1718ab18f1187318b718ea1877185e1877131854183e1877189218fb1418701827182b189b18711871185518e418e60f181918db18a6186008187018fc18ba187818d818eb1843189d182a1898188518911889185618ca187a1823189318711618220418be181818cf18c11887182118ca1818186818bb18a21885185518a0189f183a18920c18ca18ac185718a51822186218a418b8186518dd18381877188218b618be121118b018361863131864182518441846187118a1181d0300186018a4184c1848080d189918ab18ca18bb189918671829187c0518de18f5186818ad1882185c181f186718c118c218a9189d1838186b184a18c31898189818c318d8183918f318f00f182a18bb18bb18d718b40a18aa18e5189e18d8189118760f18ba0f18961850188518f318c118771862186c18cd18ad1846186218f70418ba182718c518ce184c188918bd18c11859184b182b18eb188818d9187418b018d21218a3184c186918a7189118501118fc187a186718e518a6184118901841186618fc18ca13186318c318ae186318d4185815187118bf18bd1849181d188218a2183b187518ec189118e918d7130018211871183f11187b18f31853183d18e118b0188218e21837189818b41518be181d18571518c904182a183418c8185818e318d018ab1850182318c2186b18b318bb18a818b41876189318e118af1854188a184e18d41870181c18c618b5188918d318c6185d18ec184718a3181a18dc05184318d518421318e1183318d0182b185818421897188e182518e51827188c1876186c18fb187a186f18f11864182f1820185b18760b021889181818dc183318d318c618b918b818811866189b18c118b6186818f51839186113189a182118ca189f18a018d5188f18b618b4186b18fe187b185518a9121894183e120418f21818184d18e918a718771890182518b7188b18e9188918fd182618321871181a182412188218a918d318921878187918631855186d18e3188b18ab186618b8183a1880189618ae161832183118f1188218a018961854184d187718c50118da051860182a1832185c1820188918f81822188218ec18a8181d18391842182e187918d1184c185d18b5184d186c18191864183018330d18ca1876189418bd0818a518dc186018a118a81846188018571827187d1854188b1841188518f41818186318e00118a0185c18951856182c188e188e18651870184a18541892185218b4185d183818f6186c18d218da188618ee1218ac18c21873187218f118391118d818a31891187418a6182418e5187818c3187818a0184518f3189b18c718b018b01819184118261875081834011866184b186018c7184218990b18c3185418f118c418b718b1188218c318330218981838188418661862182718b018441848187b18ef18f418a60d18f41837182918b703186118421869185d18251891184c18dc18351870186818af188c1899185a18f2189c18b3185218c118a3183a0318bf18a8183b1835183c185318a618ff18db187618dd181918c918861882188a17187018b618a518c818a0188518a3184b18fa18b718ce18571874188b18b31118b818cc18e8185118b90218ca1857189718c4182d181918bb185418c418521838184b1878184a18691841189c18e818cb1867185c189d183318b618a818951843185e182018a018c118b11843184618841868184218a318ab184318f317185118b818a318851839050e185f1864186d18d5182c185b18a91857188018701830182718570618a41868189c18bf183a18bb1872185818e418c1187918b318ae184218c518ce189f1848181818b11871184918e9184c184418a118661881181e0018691618d8184f188e1890185f186518f0188c1847187915187e18a418b6187218921867185f18e51887187303189f1898131864189c18a5182318b218c81853189118c5187c18c8188c18a81873187c1822189d0218661875184b188c0e183b0d18b518f518b2188f18241844187d182c18a8161838185a18fc18b81826188318f51718fc18741867187a1858186718b9182a18c318ec1835186e1865181b182518fc184c18c1189318fc02187c18ca1895183018dc0a184418700c1885181b0a18231877189e186d18241891021846185d0418dc18a918a9183b18c618e318e9183118cf1880187116182b18740b1893188e0d1865187c0f18e9184a18dd18e9185618de18c9183b0f04187c18fd18e40d187306189d183718b0181d182a18da18c618ae18c6183a18b5185806182f1894187018aa189918561834183c187718e41852183c18f4189a185318f00b1869189118801888184c18b41865188318561830187e1839184f18a118c21824184918ab18681870186918cd187818b5020718a318821891183c182b183d185b1841185d18ba186f183518a4184f187c1884187a18ea1828183b15184318ca189518ca18c6186b189718c91313184a185b184418b7186e187a1888183f187918c2188b1869187f185b183818ce18be1318e018f318241852185018a218c218ac185f186b188818911885181d18c1183c0c0f18b418331832183a186d18f5189718e218a1185c18290f184418de18da181f186b6d7369676e61747572655f6b6579a16576616c7565a16376656398201829187618bd0818490c189918fe1118c418a8188218e21868188218c218fe1890185118d3186718c9189b0618cd183c18c218ba185e186618b7188e6a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a20118270418581820187c18a118c018f018d2183118851823181818e4182212188f1857182818c71823186818e1184f188805188d189818bb18db18e718f918bd189818ce187918a0185818a618a70118581820184718a118301846187918c518fd18e61218cc185918e3185418e9187d186118cd18d6186714188818f518a9187818d7188b181b0d1861186618bc185702186b1862182e186c186f18631861186c1868186f187318740318581820187c18a118c018f018d2183118851823181818e4182212188f1857182818c71823186818e1184f188805188d189818bb18db18e718f918bd189818ce187904000518581820184718a118301846187918c518fd18e61218cc185918e3185418e9187d186118cd18d6186714188818f518a9187818d7188b181b0d1861186618bc185706185818201829187618bd0818490c189918fe1118c418a8188218e21868188218c218fe1890185118d3186718c9189b0618cd183c18c218ba185e186618b7188e07181b00000118a418ca184d18e60f18581840189918b7020218a118c218ba189e18a1182a184418c618f318971863182218be181d18a718f6187200183f1897186f185d18dd0a18b71878188f183a18e7187e18ce18db188918231874186d18891837189718f618771855189918bd186d1885182118fe1863185a18d718c3181c0618fd18ab188d18b718ba056c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a16a4b65795061636b616765a26a6e6f745f6265666f726500696e6f745f61667465721bffffffffffffffff6a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a163766563984018f018f518ff187018aa05183218d61312181b1834184518c0182318c21820189218aa187118c018771882185918b6184918fc187d18ce0118f71870184e189c184818f4187018b31833185618a118e9188d18941852182c186e18d9183a1825183f18e518491870181d186e18f5185d18ea1218511418380a6c706172656e745f6e6f64657381a1646e6f6465a36e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018b11872183f185618851881189e18a618c5183a1834184f184b081823189d18d118c718981848189618be189218a0184d1840189e186418c7185118a21318cb18b90118c518a2187414185d18ea0018af187a18cf189d18f6188e18f6081844184a0a186d184318aa186118691873186b182e18f70518cf18e0186a18cb1846182a18f718bc1860184b182418ac187b18c6184718951875183d1118fa188a181b18f3184418c718e2186f0218991835186e00185818ca183418cf186608184018e6187b182f186b186718c1188618e918cb184e1835188e18e20404183518c018ca18471846181e18c518491518d418261838186818b81843181d18e0000018a1181818bf18b51837186118c8186618da188518ca1618ca182b189918a9187b150518ad18b418ab183918f4186b182f186a18561318ae18d8189c183a18a6185e18201821185818df101880188302186505183c1856182818d018af184018c00d183b185a1216186918b318c9182c1864189c18e9188118fd18cc18c6189a18b1101718db185a18bb16186c18e01842186c182f183c18950a1827184018c018931878183418b518c8181c0718a1187418bb181b186b18a41118e31218761841182a189a18691892183118a318e01882181918f518bb184b1836184618ad18f31880181a181c183d18a018c41851187607186618a018c0186318e418251865181a18f21897186718190e188118e3183d185818ea18681841182218a918fb1846184718ad18c0184b183f1821184e18c1187318b518f718e018c61845182918cd181e1882182f187d186218a918bd18c41847182d18b5184d18c6185a187a1895181a1866188a1843182c187b18ab1825183518ab02188b18d7187f18fc18281118c918ec18221829184718a909187c189f18dd18d818bf18f01882187d18ed1841185318481849185818251862184618af18210618b81892189918bc1892189d18c91842185e0d185a07183f1848187a185318381889187f11185c188d18c0184218e41821184c1841184c188e187818f8185c18c3187a0a18be18c01868184218f50d1898185418bd18bb18eb1867161899187418c318571318b6184c182d0618fa188a1839187618ad18e20218631851181b182318dd1820187a1838188018bc181a1843181e18a01818184618871844186916121858187318c81855189f18511893186d161854186818371518a7182618ac18c01898182a181b182918ad14187b18cc186818f718901859183c111718e6188b185f18f6182118ae1881184e181b18540918441819181f1878184618230318661859185f18ac183318d4182718ae18c6187318bf186e18e3182e18b9182318cb1890186808186818f3182918941867189e183018e2187b183018c7183718ca18200618a4184c1856185318d4184218ad186418231882183a0b1318c7182f188f18fa183718ec1853185a186818a718c91618911118f61897187618da18821853061849189818ec181918b318fc18261849181d1824186c186318211898186a18a1185a1832181c187618be18e7183f18d71866181d1891186a185218cf18b8181918e11884189c1886182118be18201897181c18a718ea1868188918c8186418ff18cb182d18de1836188418f9188a18ba18bc182c188f1886185618a6187018181839188618d2187b18cc1854011832188518cf189318bb18bc181a18d61018fe010c188918cc18b81895187418af184c18f218ac18781881189c18ba1867185e18e51844183a18ff18b2186818ce18a718a7186c18bc1618a918c0182918cb1840187918a018821854182a184018b618ab1844184115182b18bd184d182718501820184a181b02188718850318a8186418d81863186f18b307187518c118e0183218f018c8181c18a418ac06185b186818540718451862182f188a184a182718c3182508185414182b187618c2187e0b041892187118a4186818f607188e1863185a183818871842186f18f918641885186a18bb187618c5185518a4184b13185d185b18910c184b18c5183c185c18a91880130f182e18c71828189b182218c718e9189a185818b518d1189d18d218470218b6186b182d18d7182913181f183618b2183618e304189f186b041864184518bc186318c4187418931835186517184c0f182e182218bb0e1840184c0a1891185a188d18fb189018b51838183618bd1894188911186607188d021518b7189b18bd1848184a1831183c183018ad1898187c189b18990618a118f918b9183418431821184f188518951876188e18ea18c00418ca18bd18b4183718c818ab189218cf18d91883187f18af188418b518ea18c50e100818801859185c185918b918921868189d1855183f18f018f2189a18bc1851183d021890184e151891183818cf18d51824151823189618c1186918c318ec18ab184c0b1862185518c7185218c2101899187c18e618ec0018751863189618ad182118830918e4182618d718e5184a18c71878183318ab187118951867183b186b121875187018c2183018b718580a01183018e318a3181e18e018b618ce1820189918d11881181918d118b4183b121618810318e818c318a31833187e18f81880189718ab18851825186818b01869188218e4183f1857182c185e187718a4186b18fe188a18c418a318fc181c18f7186b18b7186418d718b918b118e718c6183f18c709181b18a0182318b803171882188318301885189b18b918be183918c818c818a5188118b41847186718f21118c71869184c18301859011830181a18db1863181c08186c18c818921879189818821826186318f8189a18b218bc1839188a09182518930b189918d418e3171864187118851879182318c5183818a518810218f8185813183718bb182f183118cd186008181918fb1887185818671896186302181b183e189118bc185a18bd15184718ec188018a6182c02185503186418a4183118391859185f18ab18a70918561851187018b8187e188b18b118560a187818b818191884189f18770318521839187218d618ee18a718671863182a187a18971828182f184c187c189718d11842186418c118d7188f18ef18bd189118ab18cd1825182918a90d18cf188f18d518a4182d189d185a188718710b18e4183318fb18f91873182b184818eb18a018db181818b4188b1833184f186318ea186e6b706172656e745f68617368a163766563806f756e6d65726765645f6c6561766573a1646c697374806c64656661756c745f6c656166a1646e6f6465f66e64656661756c745f706172656e74a1646e6f6465f669747265655f6861736898301873181e188c184c18b618e018a31892161821183118d918e118ae183d18a00a187118d41843188c189d188818cf18f918c618c812187a18ed1836187a187218c1186618f7187e18ee184a18f718b618dd189f18da184518b9182118ff590305a77070726f746f636f6c5f76657273696f6e654d6c7331306b6369706865727375697465782f4d4c535f3132385f4d4c4b454d3736385832353531395f41455332353647434d5f5348413338345f456432353531396867726f75705f6964a16576616c7565a1637665639820189718e6186118a5184818c9182f181b18c718900b18f118dc183218541831181b188718e318bc188d183101188c18cc1862189b18a7181c18d518ed187e6565706f63680169747265655f68617368a16376656398301873181e188c184c18b618e018a31892161821183118d918e118ae183d18a00a187118d41843188c189d188818cf18f918c618c812187a18ed1836187a187218c1186618f7187e18ee184a18f718b618dd189f18da184518b9182118ff7819636f6e6669726d65645f7472616e7363726970745f68617368a16376656398301846181a183b18bf18cd188e18da18d81872182618bc1834186218ce18971891188418c41857186318e318e918a818ee184f18a7183d187118831856182018bc184018c618ba18ea182b1821187218e218ef184d18b8182e18f5182218ff18736a657874656e73696f6e73a166756e6971756582a17452657175697265644361706162696c6974696573a36f657874656e73696f6e5f747970657381a167556e6b6e6f776e19f0f16e70726f706f73616c5f7479706573816a53656c6652656d6f76657063726564656e7469616c5f747970657381a1654f7468657219f0f0a167556e6b6e6f776e8219f0f1987818a501010218800318800418a30101020103010518a30118a201186b1861182e186c186f18631861186c1868186f18731874021858182018c218531824183718c4188e185c18c20d18c40f18a818d31861188c18e9184718ba187d183f185118e618e4188018de09188e185318db1823186a18aa02188118a201186b1861182e186c186f18631861186c1868186f18731874021858182018c218531824183718c4188e185c18c20d18c40f18a818d31861188c18e9184718ba187d183f185118e618e4188018de09188e185318db1823186a18aa0301585e983018610f182318b718441718761832188b01181c186a1843182e189b182818311853181c18c418b918da182518f8186b187918f71878187918f31899183a183618bc182418490218cb18be186a18a0187b186b183818b318ef1894181d586ea1696d61635f76616c7565a163766563983018fe18aa1880188a18e40a18b418d112189b18ee1847182f18bd18fc18d716184c0c18c41888181d1845188218871899185f186b18c318bb181b18d41883188918ec18bc188f189e18cd182018ba188218cf186e182f185c18f41871');
INSERT INTO public.snapshots VALUES ('\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 1, '\x86015820f1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e735924b0a26474726565a46a6c6561665f6e6f64657382a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c0188b184418c81837187505183e18f2182118981718c6189218aa188f1829121885185c18a8189818ab141891182518e71852185c18a3182d18581837186b187318d8186118fe18b0188618e6188918ae18fa1878071889182715185218b7182a18b6187a0e1880183618210c18741518541839183518f218fb187b18b718e418c1189418b9187218c2189a189d184e185a18c618fb04188218f718b2141818183602188b1879184218fa1832181818c518380518ea1892182d18951853184e18e01856181d187318ca186d18ad186018a818fe18dc188e188118d218b418ad18791865189318b4188718e91891185418af18a2184118ff1855182718ed15182618c0161888187f18d918ae18c018d7182c1600185018471856184218f6130f18b6189418201887183a18a1184518f9130e184a18781718291837182d18ca182418c9189018ac18fc18f618b318291821182c1897186618c50a18bc18cf18251837185018da188518cf18bd18ca182018e91318521836185b187818c818cc182f18cd1861186d18b618290b187118db18c618a918630718b018cc183518c01518c80718e118a81870188718a2188b186b181a182918e318ce182a1825183e18b418b018cc184118e518c7183418a91618ec18581889185118d0181a184a18480818dd18aa188018b118d41883186a18e30c18bb1874185618911822188f18bb188a184518f118c2184918e318f318bd18ac18d6185107182b18c11618e018b0182e18d81845185118431852182f18f0185c18aa18f318af182418f31887183b1874181c18e7185c10185418b21856184d1852185a187d18d11874188018b618b61826183c189e187209182a18db18c4183a18f518630e18d818991418ec18a1181e188f1871189218f3185c182818b418851847185b187c18a30b1402184b1889182f18d618ac182618311834185718af18b4181918f7189b18b80c18a7183318dd188a187b1819091889185c18e618201844184c1890188218c818c818f71837186b185818801879187c161418631826186d18d1188618b3184100185618cb1824188118da18ec18c918ab1518c818b51889185905186212186a16184b18c3182a182818f51018c0187618ac12031618211842188b184b18ee186218b2187118d1189a18ec18f318a51839189118c1181f185018b518931849182418841890187c18e5189b189618dc18ba0f18340c1882187c186418a318671894184418d81109186a18691856189718b1184f18a2186218bc18cc1848186d0a185a1839188318ac181f18dd181818a5189718c618be18eb184205182d18f8187b181d187a09181c1854183f18f018d7187818e918b2187d18941881188818a41881189e18af1850182d18b318721824186018c21836186318f3185b1855185918581879183418ce18a218e318ba181c18911841186318d7183e18cd18530818581837186118de1836187018b011188018f6160e181f09186618c91896185b18e21893183e18a21018af189918da183b18a6189618791887011818186f18201878183718311318c41863185f18f518991856186218b7187018c318220718b618f20f18a702183518ff1518951835189618aa18cb187418790e18cb189518c9181b18bc18671842188f18f2189c188f18f518f218bb18641860183d1830189a187d18af188218c318c518f3183118cf181c189618f109184718571857188618a805181d186618b518cd0c18c31888182118fa18bd18f1189118c618c118c9189c1833051852189a18981846186918d8182c18d7185218b3183418d0185a18871860187818f3187118ab18421718b018631857188318b518e918be18f31895182a184518291318e706184d188d18751830182418b5189818a31829188818d21859182218ea18b818a318ea187602186518e018cf181918ec186918fc1859182b18bd186c1891184d1898185b188218561835187a18951834183f1847188618df18c818181018a118bf18611892184c183f130b18b918eb1860189610189a181a18e71824131834185318b018a4187f186d185b183b18a418a2041876185718cf182718c6188a18e71825186918f40208187e1876186a18a718981827188f1847188e185c18f4181818ba18e61878186f18a4187f18a318241890185718bc1867185e185c183918fa1826185118de18a2186e18350718c4186018b5188e18b618480a189d183c18cd183f186b183218c418a60a18dc06187818f218c1182f183d186b181f187d1866187b189f185818ce187b1870182c181e0718bd18c2189318331849185109189c18391890184a184a1838188b1855187418c71859186118a1188918bd18b218b7188d188c08182218d71846189f18ff18f3186a080b18c8185518cb185818a4188018c0184d18c31822182a18350f18a3060a18b7184418720918b71890187b186a1887183318e7184618a918c11868187a18c618af18811885189718b8183a18cc181e1830185c1882184a181c189c041518b218b3187e18d918c8186b1883110c0918f70d182218e9188e18d018b8182818d800189a18a81865182d18260218a418a418cb1833185d18e018580818bb187e182418f6185f18bf1896188618af18571875183a189b0a18ec0418c8183118c5187318f9185c187d185018691882184a185c181918b2189418ae186e18fb18a918a918c51886021896188718b7188b182b18b318f1184018cb18a318bb182a181a186f18851851182c188d186b183c18bd18c3184018aa18a91893187b1418271823188718be18d118d618c31838188918cf184a18b4183918c618b118a018bc1865187c186418d1188018fd1845182118561818184c18e2183118940a08185a188618971891183518ba1848041518641318a318cc186a1847189718c918c7184a18f218f40e188c18e60c18cc18501892184018c11872182418b915184c182b18b4186d18d718ba18fd18a711182318d118c81871181a187f18a9188a187a182f186918cb1880183518a8182f18c8187f18ae18ab189d0a18ae18c41855184518be18cd181b1882186618b718f718f1182318a41869185e18a418561854185a18281870185318ee183718fd181e18da187a181b1882187e186018fd18ac1881186218d518e9182318ed186318e00b18c518651850184f187318e918a718e4188c187b186818ee186a187e18ce18766d7369676e61747572655f6b6579a16576616c7565a163766563982018b31018da18e518380518fa18dd18d2185b0d18c5184518e01852182e18551856186618dc18a318b5183818b518ea18ca1837189818b118af18a6166a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a2011827041858182018a5189818ea1868187b18ba1836183518cc0f1845185818c718a5185f187818cf183e18d4182815189018b21518320718d9186518c7187318c70618a0185818a618a7011858182018a918ae184c187018c0185518c718a0187c18cb186918db1827186e18a812184f1850189c18491863183318ae188b186b186518a118c018fd188218c2188c02186b1861182e186c186f18631861186c1868186f18731874031858182018a5189818ea1868187b18ba1836183518cc0f1845185818c718a5185f187818cf183e18d4182815189018b21518320718d9186518c7187318c7060400051858182018a918ae184c187018c0185518c718a0187c18cb186918db1827186e18a812184f1850189c18491863183318ae188b186b186518a118c018fd188218c2188c061858182018b31018da18e518380518fa18dd18d2185b0d18c5184518e01852182e18551856186618dc18a318b5183818b518ea18ca1837189818b118af18a61607181b00000118a418ca184e189018fa1858184018fd1836186d185f1018691834187b18f30118cf15188818fe18eb18691851188b18b418c6181e18ea1824182618f3141843184a183718e5189618fb184c18f318af18d3184618b91847071854189918c6183d0f18de18c518db0f188b0118a5182818b218e1187a1878161883186c1891189318aa006c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a166436f6d6d6974a163766563983018770318c318d1185818a0185a183f18e4183118750f187d1848186a18c5185518500f188b18b7185718ad18f118a3188818f418c118c5183c186f1842189a14181a18c3189418a1189318fc18ee186718570b18ca18e718d118c96a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a163766563984018cb18bf18e618ba18f218dc1896187e189a1218a1185618b5189218c618a3187d189d186118861837185c188d18a518d718c518d318ce182d188318af184a18861838187c188818c218be18b1186a18cb1884187218190518831867188c18ee18cf18f6187c18e618e618c618cf18cf18cb18b9184218541884184d03a1646e6f6465a2677061796c6f6164a66e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c0187a184918a21823184b185418be18f1185018930c18a0185418421884188e186b18521118d803171872188918c71856185118a21828185718ef18d6186318b218e60a1830186503188a18d2183c18a0184a188d1860182b18a218f518b318cd06183c1867188f1867185f1854186b183418c2189118b518be080818ed186018ce18f518371218961821184818bb189018cc18e71847182f0418931896183d183009189d188b181e18fb183a189c18a118790c18c118321826183c189315185618d1186e18871860181c18cf0b18bb0b184318b218cb1850150a1872189a18381837182118b518fb188d18b318a3185818c21860010018f2183718f618461825189d185203189e18451861181b18fb186b18d318f2185218e21873186e18c918e61841184d1888188f18f50918b418ba1826183018dc188518ce18a51898183403184a181b185918a9185118eb187718c018ba18c11821184e1897187a0218d20e15188118a2184018d505185018bb182b07186718461894183618901854185218be186f1884185718561853181b1018a0189c186318e518b518b618d9186a18d518b71895188518a018c71841189518ca183c18b7189018b218c8187e18ad18e3185b18b605187b18ce1871187a151891184503183c18c318631898187b18251826187b0a18a1186718e918d718901833182b185d188f1852189d188718611418be18b118c318fb185718760418b718a1185818fa185d189718930d18f21318261218b918ad188d18bc0b18e718c418ba188818f61819186d18b21864185d18e518330c18e618c718961821186818e318a818c9187518d514182b18e5185b0718451826183503186418dd1887187f1823189a183e186e1832181c0f1866182318a918981867188018e4183418f518b118aa01182218c21847182518220d1897188318b218e70318fb18c31882185618d418b2181818b918ce187f18721890187318a7187518f518d518bb18f318a8185c183118940b18550a187e189c182c186118b218801891189118d2186218d218c0186918e81218391859185a1852182f18c0184d0218761834181a18b8187018bc1891184818b918c31846183e182216189018c8184d189818e11867183d18a00418dd188b187c184d18810118ef18ea18661840188118250418e7185218a1188a184b18e118ac182e189d021606070b18f51839185c1889011876184f18871833182f18480518fd18a618be18421841186b18cd18d8182e18851877189918c4185b17181c18cc187e12181b18a418f618bc182b186718eb18c218fb18a718b118a516187718d118f31718f7187c18c00e18e4187e1854184818c518f718220c182f1865189318c518261870185b18781832189d18e318481835189a18ad18d71834187e185b18cc187718d3186518bd0018da183118f318f20a182518d11853185b00185018df0a18470418ea090a18941861185e18d818c718de09186b183a040918f61842182c18d9186b186d18231851182d18351832189118d5181911189218d61897184f16182618a3186b18220f182b18c61823188818be18b01896189818bf18fa1886188418b41418a918e4186c18b61826181818fe18e0187f1618d30f18cd1885188518561828188418b5187818c718921884183c18901875183e18281889131848185618aa18ac18260c181f18e4185200184d1830188618cb14187a18a9184e185d1893182118be18830b1018ec18a3187518cc184518df18ea1846188218f1182b18ef18d41834185d18840218f01845184218191830183f18ce18490d183618591836186018fa186018c918ca1892186f18bb188018221899187518b11835183718d7185418661821185a183b184118841826187b189918461861181c1835183f18c718b4111845183518d118e9189d07188318850f1878184b1897182a18711118d10118aa18cb18c9184e18221829187f09185c18c0184a0a18b4187318a3182e01183818c61891189e18da04184e188118271842185718f2080b18c818b718df181a0d186800187e16182c18a2185116184618a118561889184b18d618a918f71857186218d3181c1850188c18ac185418e2181a1875182a185001189713186718501890185518d418740718d518e8182c1820185818bf183b189113187c0b1830181d18c6182c185d184b18b7188f18d818ac051854181f18e81825188c183b189518c6184318c5188c18b218b818471822187918a7189518d318cd0c18221830183c1888188c186818b718b6182418e818541318dc185618a1186a18b9181f18d6188318e7184618c2184d18a91872184e184b1894189718db18a618c2182a18a118c718f718a418e318b418b1184718e0184918eb18e5189f18e41898188318b118f9184c18421875184418a018b8184718aa18e0181a18dd00188b14186b184a185f18e9188618621846189318b818871833183718c0185f18f818d8185b188f1859187b0d18b818b5189018d51889184918ba18a118bf0318ae1860183c182c185c18d6188a186518c6187718791018be18dc182a18c6183618e414185718f20d18f518f31847182a18eb186818bd1855184a18f2188b18ca183c18b618c11718f9071218d3183b186c1818186718e51899188f18cc18f418b018f51884189b184101188c181b0b1821185818a818af18f31847186f11187c18ba18c5183a0918cf188318681852187318cd181f18321845187018c2189318d018e31897189c18e5186518971849181a18fe181b187118d31846188b1854183818b9185718471852187018551892031895187a1898188718251841101828189b184318a918f91884187c18af18201886188f18861820189f182a184e182d189518710c18290218c91118a0187f03181b18a91819184618db186218be1818186b18741898187b188c18c118ec189f186118d7188018871864186f182b1884185c184b111858185401186a18ff185a120d186406186018a0188c1518d5184a187e18cf18d018fb184b18321895186b18da18d1188f18a6188c18ce188518e3182b0d181e183f18720818b4187718b4184318ee186b184b1855182306188b18fb18630916189c18c4183418d90d18dc18fb18831878184218ae18f918a618e018bf18bd188f18c618271833189b18d80518ee1852185818586d7369676e61747572655f6b6579a16576616c7565a1637665639820120418a818c8189618c40f18a91018af185918a718ee18c1188518b7121826182318f7182318cc184d18c618c618861861188f185b1872181d18b66a63726564656e7469616ca26f63726564656e7469616c5f74797065a1654f7468657219f0f0781d73657269616c697a65645f63726564656e7469616c5f636f6e74656e74a16376656399011418841858182618a20118270418581820187c18a118c018f018d2183118851823181818e4182212188f1857182818c71823186818e1184f188805188d189818bb18db18e718f918bd189818ce187918a0185818a618a70118581820184718a118301846187918c518fd18e61218cc185918e3185418e9187d186118cd18d6186714188818f518a9187818d7188b181b0d1861186618bc185702186b1862182e186c186f18631861186c1868186f187318740318581820187c18a118c018f018d2183118851823181818e4182212188f1857182818c71823186818e1184f188805188d189818bb18db18e718f918bd189818ce187904000518581820184718a118301846187918c518fd18e61218cc185918e3185418e9187d186118cd18d6186714188818f518a9187818d7188b181b0d1861186618bc18570618581820120418a818c8189618c40f18a91018af185918a718ee18c1188518b7121826182318f7182318cc184d18c618c618861861188f185b1872181d18b607181b00000118a418ca184d18e60f185818401518a81846187f18cf18fb1870186918bb188b188b18231886183b186f18f1183118a1185801182b18ec18bc1879185b183315188c184418be1823183b18b218b9187b189a18d5188d18db186a186a189818951846188c1838183018d118e60718e3184e18a71872181b18b2185718cc185018bf18a3183d1892026c6361706162696c6974696573a56876657273696f6e7381654d6c7331306c6369706865727375697465738203184e6a657874656e73696f6e7383a167556e6b6e6f776e19f0f1a167556e6b6e6f776e19f0f46a4c6173745265736f72746970726f706f73616c73816a53656c6652656d6f76656b63726564656e7469616c7381a1654f7468657219f0f0706c6561665f6e6f64655f736f75726365a16a4b65795061636b616765a26a6e6f745f6265666f726500696e6f745f61667465721bffffffffffffffff6a657874656e73696f6e73a166756e6971756580697369676e6174757265a16576616c7565a163766563984018e118be18ac18cf18af18d00a18d718541858186d183b182118ec18e5187918a018c718ac1872187b181a0f184018fb1847181e185f18200818ca18331820189f182a18aa1849184e184c1888183e185f18f218d91822189f185a183818c418d8186f186418401826185618761845184918cc18eb186418ae18e40a6c706172656e745f6e6f64657381a1646e6f6465a36e656e6372797074696f6e5f6b6579a1636b6579a1637665639904c018ef185418621823189718b3189f1826186818c018c3185818d9181818610218a2186d18a91826189318e918291844184618331878186e0118881890187718561887182b1832188c1895187d18d918b918b8188618fc1827182918a01874186318b2183a189a18bb0618961851181d18c818d3185c182118e20e186f1827185d18491865031852184a186e187d18eb188f188f1898185618f2181c1873188c18bc185e189e18cc184f18191891184118361872189c18f011186d187718d3184b18691831184118f8181818a31895185a182318cb18a0185718d20718a118c7185716187c18c918b518a018b41890183f12182318b518c4188318861862188f182e1891187818a018850d18d5185a184b18a518c418c3184115187102183b186c0818a31828182302189f18cb182318a20118a7183618b518d7187318801879186f183518961857188a18fb183a0b1876189f18d3189018c8185918d6185d18b818c518b2186c187418191890183c18c418c818a118cc18c018531837188b182318341898182318cc184e18900e183915183f188e184818431884030f1867185a0d18971827185818a3188b189d02181b18b818ec1418c318bd1853182218da18da18b2185618c418a10618b218b718aa1859187d183118b41878184d18e5187f189d18e6184618c918da185b182a1854181f187718f318901856183505184518c71882188118cb185f187f189718ba185118f218b018b610187218451867183f18f318b10d18d81880187d185e1841184b188b18c8185018c7186218bd18b61819183e182d188a18a918b01894183e182018b50c18931819182318c9186818b618ab18c0183918381897189818911718b80618ba18b918f218d7121873187c1836189b187c1882182618a1186d1847182518b118520718c818ed18d218b218f6186918b4184718d518a618ce1318300e187418a6185318e31851181a1818189518a518ec1718310718421618891868181c18791418e018db100d184418a418b318eb182618fa183c182718800a18c118dd184a1835021842181e18ae189318741318d518c618da0418d018ee1880185c18d2184c185e1829183818b218551876183d18c7185b182218d10c18931858188c183e187818c11600188d18ab18b0184201182d18e618cc18651875183218d8189418cf18e718f5182618f818c4189718e51891185d04183818ae187018c30d188c18d7182218d7189a187118e8188b183818b1185b1829181f1311189c13185618f5188418b318e418701871184b1118ac182412185e18761852185e183d18d9187618720618a11871184b187918b11839183718d61418a318d81884183318f51882189018ee1840184018281898188a189c18cc18801852185a18c9188518c1185d184d18b118c4184f184118ac18b1188218781846184918cd181d18e518ce0f18f3188318a418b018cc18c6189118b51878188818cc1832184a18ba189514061825189b187c182e18511826185c18ea185c1881189b18a718e71718181875184c181a18e518d30b189318981830181818811889187218fb18b3041879181803182b18af18f61821182d18df001826181f1837187318d618251893184805184618d7186818661825185a186018501899189e186617181c18c918b81855182518f4187b18c21845185218ba18c718c5185b141826185818bc0c18cd184118cd1890185901185a1822185803186a1871181918e8187f18c1183318c6187a181b1846188318a405187d18e705185418971841184b183c184b184518dc187d18bc18d718b518ae1862183618ff18e218541862181a185a18dc185818311718ab1819187b18941618dd18b018b518bf18e618ab18a3184a183a185a0a18c0181a18c9187c181c18240518c318731838189e182b189118d118e518c6182d18aa18b3189118a918391865051878184718db0918b818391832182f18d91018d31848186c185e18db18741879182218ab189b18591829187d183c187a18f918db185e0b1826183103183218c91874183b187818c0183c1855188b185818611890186718ce187418aa189c18ab18b618c018bd18901853182e1884187b18b718f7186a1891183b18a102187300185a185c18ab18ce1883188f18fc18a7189118b31318ca185e1878185e041818185f18ff18181888185518a018ab18eb185118bd0e1827188d18aa18b418bc184818a818b11858187b186e188f18951886182408188a189518c918921851184318cd18b2187318b2184b18b1188b18d718f818c618d118e7189e111844189b18d718371850187a18fc18331897183c187e185418eb184118cb18510c18bd18291883187a18ac182418c418321870183318ca189d18431618b6183218e218a3189718a1182f041850189d18e6189b188d18c81840182d182e18200a071884181d186018b9186e181e183318ca184d18cc1218d218ec184918cb1844188a18e9189415185102183d18dd1862101875185118ba18840b18b6183118b9182b1847186518c0184218381852181a186c18920318a3189c182d184b02182318f209184d18d818a0183c18891875181b0a189018a018b7185818b518950918571847185b1839183b0518ad18521865182e186218a718b4187c18ad183510010513189418cc18a218cb111857182818b518ba18690318b1184a183918650f183a18b3186518a018f0181b182018811843187418a506189000185c18f018db18a218bd188318c5189b01001836188118cb18341837186f18ed18981866183a18f8188818b1188118c118d518191838183318641846186318b3183918950518ba185d185318b518a618db182218f518c1184d184f0501187e18c41892183318c3189f182818b50a1853187118af18ef12188f186b1896184018e118c0185218cf184718891868184c188418e618f518c8181c188a04131899185718b0185118a818a618f2189d0c183618211858183a1880184b18c918920b1856188018ae184a17181e187618691836187c183f18b2183f185e185c185d18f518ca18d51825182318f618fd101828182d0c18dd18ce12188c187b183518d31842184318580818be18ec18ce18bb18c6181a184e185b181c18ca182b18380f18a3182b18bd189e182b18b306182b186b18fb187618a218521874187e09187018711850188718c518f1186518786b706172656e745f68617368a163766563806f756e6d65726765645f6c6561766573a1646c697374806c64656661756c745f6c656166a1646e6f6465f66e64656661756c745f706172656e74a1646e6f6465f669747265655f6861736898301018fd18d80118ab18651894183b187718b4189818c6181818e9186818dd18be18c7182d18d51826181a184c18911884181b183e18ab1865186118c5186f18b6185f18b918ac188618ec187a184d18b718810718de181b1821182b182c590306a77070726f746f636f6c5f76657273696f6e654d6c7331306b6369706865727375697465782f4d4c535f3132385f4d4c4b454d3736385832353531395f41455332353647434d5f5348413338345f456432353531396867726f75705f6964a16576616c7565a163766563982018f118fd18a318ca18b4182918a2189818fd1861181a18b1183b182b18f918e418ff187e188f18e1182c1890188a184018af18d5183d18a4186a1839182e18736565706f63680169747265655f68617368a16376656398301018fd18d80118ab18651894183b187718b4189818c6181818e9186818dd18be18c7182d18d51826181a184c18911884181b183e18ab1865186118c5186f18b6185f18b918ac188618ec187a184d18b718810718de181b1821182b182c7819636f6e6669726d65645f7472616e7363726970745f68617368a163766563983018d918e1184018f6187718b41847185a187218cc18c9181b1838188a187b188018f318a518d418f81824021874184018d018b81892188e188b186218af18eb18d81871182a183a183318d7183d18b9187e18d918f0187e1866182b18c218ef6a657874656e73696f6e73a166756e6971756582a17452657175697265644361706162696c6974696573a36f657874656e73696f6e5f747970657381a167556e6b6e6f776e19f0f16e70726f706f73616c5f7479706573816a53656c6652656d6f76657063726564656e7469616c5f747970657381a1654f7468657219f0f0a167556e6b6e6f776e8219f0f1987818a501010218800318800418a30101020103010518a30118a201186b1861182e186c186f18631861186c1868186f18731874021858182018c218531824183718c4188e185c18c20d18c40f18a818d31861188c18e9184718ba187d183f185118e618e4188018de09188e185318db1823186a18aa02188118a201186b1861182e186c186f18631861186c1868186f18731874021858182018c218531824183718c4188e185c18c20d18c40f18a818d31861188c18e9184718ba187d183f185118e618e4188018de09188e185318db1823186a18aa03015860983018cb18b41882183a18da18e6184e1830181e186b184718da185718ca185418f2186f18601876031834188418a918b518f91876185a184c183b18c518991838187618ff184518a4189e183b18c2182f185718cc0c18aa18ff184e18af18255870a1696d61635f76616c7565a1637665639830183418c9186f182618ac01183b18e618a1184218ad183218be186e18ce188818931885182018bc183d18c41863189b18e8185c18ee185918e118df185a184c0118f518ed18ac186418371867182d18da18cd189a184c18981866187f18ac');


--
-- Data for Name: submit_windows; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: suspensions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: team_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: teams; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: tickets; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tickets VALUES ('\x1681e98561a730b9db541e1d02f026dc2007fa6fb6602e8291ac0d5b2f2a2140', '\xa9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', '\x0d807bd114921b67041123b65aa39c39e1061172d0e3172287f65f8f5fc4c197', 1799504410863, '\xf1fda3cab429a298fd611ab13b2bf9e4ff7e8fe12c908a40afd53da46a392e73', 0, '\x845826a20127045820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706a058a7a8015820a9ae4c70c055c7a07ccb69db276ea8124f509c496333ae8b6b65a1c0fd82c28c025820a598ea687bba3635cc0f4558c7a55f78cf3ed4281590b2153207d965c773c706036f626f6240612e6c6f63616c686f737404582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57056b622e6c6f63616c686f737406184e071b000001a2fad238eb08503724e5840b3e41afd6e6edfc5c767902584088f97119ab61177b3d561c7f3f3280bc84b8b447c143dc7e3f9802b76e74d7462c6268b2d30d04048b8281c4eb470b7328bb020cf8136aa84522f8d3c2321507');
INSERT INTO public.tickets VALUES ('\x265086a9678830eb3f682f0e4f4001a4cdbf77214bbe671ac7b308d1708f1b94', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', '\x06746755f64a7a9a6f20a0d8fa5a0f67403c59874bafe7ff594b5779cf583001', 1799504368175, '\x97e661a548c92f1bc7900bf1dc3254311b87e3bc8d31018ccc629ba71cd5ed7e', 0, '\x845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a9a801582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d02582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe850371616c69636540612e6c6f63616c686f737404582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57056b622e6c6f63616c686f737406184e071b000001a2fad192280850bab705631d11d603797f41145ae6241f5840fb4b79bb03adff2d0a60c875d8bf8708af0733e4d0466c95cd5141d289108870da09360fd72cc535b2c1d073dab8be4e351252157018217be730f3eadf5c6d04');
INSERT INTO public.tickets VALUES ('\xa5bab38255ccc8a16a76332de7d4bd5674e58636c98de23e3db94ce6aac57d45', '\x41eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d', '\x47a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57', '\x7ca1c0f0d231852318e422128f5728c72368e14f88058d98bbdbe7f9bd98ce79', '\x0d7f683deb25a8e24e1414cd623f34f3964b25affdecc9a9cd644635a3a9550d', 1799504371344, '\x32703d20f9dd7ddd90ff6fbf875c8619e851d1a81bb1f3a616b4f1b7eb83e518', 0, '\x845826a2012704582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe85a058a9a801582041eacba7d5734d97e996befcc94ba761b4ae4ac585b479816547e3ec178ff12d02582011b586a07518621bfff118d6bbc3765c64c1fc5acd4cd0c27f369cc3851dfe850371616c69636540612e6c6f63616c686f737404582047a1304679c5fde612cc59e354e97d61cdd6671488f5a978d78b1b0d6166bc57056b622e6c6f63616c686f737406184e071b000001a2fad19e8c0850b4cb2c0c927dcd46595df02e93a1a3cc58403f448664467defa2a9aeb4192117add96e480dc433a9e238e8eff8a521d92d033529b2130ec9e41ebf07f7a326f545967d08376373c376d231e6d54924728c0d');


--
-- Data for Name: unused_shards; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: upkeep; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.upkeep VALUES (1, NULL, NULL, '3e5a9f0efcffa94af7fc32a8f59e0cec', 1);


--
-- Data for Name: wake_key; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.wake_key VALUES (1, '\x656e637279707465643a2896cb46c6a0275f082da7b70e588d3e4eafba7cfa8328c0bb6e1ad718284846f61f55720fff8c981d719b195018b581134f0aae6cd3f86477c1c8d58bd58085060fafd4644fd759f80efb9018545eab60948ebbb854d3ac2d0bb8f242305fcd0df30d88cb6d412c0e794d78ee597726614f6e1f3077e110326dff39de87b49f8d6de2088e542229d6b069cadc2acd9c66fd2982643bbdd24c0538a790f1ed351c21e566f69189c70fd3e4911618e53119d8b20ce83c0969d205');


--
-- Data for Name: wakes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: welcomes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: withheld; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: words; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Name: aside_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.aside_id_seq', 1, false);


--
-- Name: audit_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.audit_id_seq', 1, false);


--
-- Name: blobs_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.blobs_id_seq', 1, false);


--
-- Name: commits_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.commits_id_seq', 1, false);


--
-- Name: devices_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.devices_id_seq', 2, false);


--
-- Name: evidence_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.evidence_id_seq', 1, false);


--
-- Name: journal_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.journal_id_seq', 1, false);


--
-- Name: lanes_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.lanes_id_seq', 1, false);


--
-- Name: mailbags_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.mailbags_id_seq', 1, false);


--
-- Name: manifest_evidence_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.manifest_evidence_id_seq', 1, false);


--
-- Name: notices_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.notices_id_seq', 1, false);


--
-- Name: reports_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.reports_id_seq', 1, false);


--
-- Name: slots_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard1; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard1.slots_id_seq', 13, false);


--
-- Name: aside_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.aside_id_seq', 1, false);


--
-- Name: audit_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.audit_id_seq', 1, false);


--
-- Name: blobs_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.blobs_id_seq', 1, false);


--
-- Name: commits_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.commits_id_seq', 1, false);


--
-- Name: devices_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.devices_id_seq', 3, false);


--
-- Name: evidence_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.evidence_id_seq', 1, false);


--
-- Name: journal_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.journal_id_seq', 1, false);


--
-- Name: lanes_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.lanes_id_seq', 1, false);


--
-- Name: mailbags_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.mailbags_id_seq', 1, false);


--
-- Name: manifest_evidence_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.manifest_evidence_id_seq', 1, false);


--
-- Name: notices_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.notices_id_seq', 1, false);


--
-- Name: reports_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.reports_id_seq', 1, false);


--
-- Name: slots_id_seq; Type: SEQUENCE SET; Schema: posthouse_92c61bf1_shard2; Owner: -
--

SELECT pg_catalog.setval('posthouse_92c61bf1_shard2.slots_id_seq', 11, false);


--
-- Name: aside_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.aside_id_seq', 2, false);


--
-- Name: audit_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.audit_id_seq', 1, false);


--
-- Name: blobs_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.blobs_id_seq', 2, false);


--
-- Name: commits_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.commits_id_seq', 8, false);


--
-- Name: devices_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.devices_id_seq', 4, false);


--
-- Name: evidence_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.evidence_id_seq', 1, false);


--
-- Name: journal_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.journal_id_seq', 47, false);


--
-- Name: lanes_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.lanes_id_seq', 3, false);


--
-- Name: mailbags_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.mailbags_id_seq', 1, false);


--
-- Name: manifest_evidence_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.manifest_evidence_id_seq', 1, false);


--
-- Name: notices_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.notices_id_seq', 1, false);


--
-- Name: reports_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.reports_id_seq', 1, false);


--
-- Name: slots_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.slots_id_seq', 8, false);


--
-- Name: accounts accounts_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (account);


--
-- Name: activity activity_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (account);


--
-- Name: admin_tokens admin_tokens_name_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.admin_tokens
    ADD CONSTRAINT admin_tokens_name_key UNIQUE (name);


--
-- Name: admin_tokens admin_tokens_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.admin_tokens
    ADD CONSTRAINT admin_tokens_pkey PRIMARY KEY (token_hash);


--
-- Name: admissions admissions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.admissions
    ADD CONSTRAINT admissions_pkey PRIMARY KEY (account);


--
-- Name: aliases aliases_account_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.aliases
    ADD CONSTRAINT aliases_account_key UNIQUE (account);


--
-- Name: aliases aliases_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.aliases
    ADD CONSTRAINT aliases_pkey PRIMARY KEY (name);


--
-- Name: aside aside_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.aside
    ADD CONSTRAINT aside_pkey PRIMARY KEY (id);


--
-- Name: audit audit_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);


--
-- Name: blob_leases blob_leases_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.blob_leases
    ADD CONSTRAINT blob_leases_pkey PRIMARY KEY (account, blob);


--
-- Name: blob_totals blob_totals_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.blob_totals
    ADD CONSTRAINT blob_totals_pkey PRIMARY KEY (cached);


--
-- Name: blob_usage blob_usage_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.blob_usage
    ADD CONSTRAINT blob_usage_pkey PRIMARY KEY (account);


--
-- Name: blobs blobs_blob_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.blobs
    ADD CONSTRAINT blobs_blob_key UNIQUE (blob);


--
-- Name: blobs blobs_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.blobs
    ADD CONSTRAINT blobs_pkey PRIMARY KEY (id);


--
-- Name: blocks blocks_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.blocks
    ADD CONSTRAINT blocks_pkey PRIMARY KEY (by_account, account);


--
-- Name: claims claims_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.claims
    ADD CONSTRAINT claims_pkey PRIMARY KEY (claim_hash);


--
-- Name: code_key code_key_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.code_key
    ADD CONSTRAINT code_key_pkey PRIMARY KEY (one);


--
-- Name: code_prefixes code_prefixes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.code_prefixes
    ADD CONSTRAINT code_prefixes_pkey PRIMARY KEY (day, prefix);


--
-- Name: codes codes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.codes
    ADD CONSTRAINT codes_pkey PRIMARY KEY (account, created);


--
-- Name: commits commits_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.commits
    ADD CONSTRAINT commits_pkey PRIMARY KEY (id);


--
-- Name: commits commits_room_epoch_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.commits
    ADD CONSTRAINT commits_room_epoch_key UNIQUE (room, epoch);


--
-- Name: cursors cursors_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.cursors
    ADD CONSTRAINT cursors_pkey PRIMARY KEY (origin, class, incarnation);


--
-- Name: deletions deletions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.deletions
    ADD CONSTRAINT deletions_pkey PRIMARY KEY (account);


--
-- Name: device_state device_state_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.device_state
    ADD CONSTRAINT device_state_pkey PRIMARY KEY (device);


--
-- Name: devices devices_account_device_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.devices
    ADD CONSTRAINT devices_account_device_key UNIQUE (account, device);


--
-- Name: devices devices_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.devices
    ADD CONSTRAINT devices_pkey PRIMARY KEY (id);


--
-- Name: digest_keys digest_keys_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.digest_keys
    ADD CONSTRAINT digest_keys_pkey PRIMARY KEY (room);


--
-- Name: digest_shards digest_shards_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.digest_shards
    ADD CONSTRAINT digest_shards_pkey PRIMARY KEY (shard);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (account, seq);


--
-- Name: evidence evidence_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.evidence
    ADD CONSTRAINT evidence_pkey PRIMARY KEY (id);


--
-- Name: evidence evidence_room_epoch_commit_hash_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.evidence
    ADD CONSTRAINT evidence_room_epoch_commit_hash_key UNIQUE (room, epoch, commit_hash);


--
-- Name: exclusions exclusions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.exclusions
    ADD CONSTRAINT exclusions_pkey PRIMARY KEY (room, account);


--
-- Name: forks forks_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.forks
    ADD CONSTRAINT forks_pkey PRIMARY KEY (room, epoch, relay);


--
-- Name: former_names former_names_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.former_names
    ADD CONSTRAINT former_names_pkey PRIMARY KEY (name);


--
-- Name: group_infos group_infos_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.group_infos
    ADD CONSTRAINT group_infos_pkey PRIMARY KEY (room);


--
-- Name: identities identities_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.identities
    ADD CONSTRAINT identities_pkey PRIMARY KEY (issuer, subject);


--
-- Name: invites invites_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.invites
    ADD CONSTRAINT invites_pkey PRIMARY KEY (token_hash);


--
-- Name: items items_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.items
    ADD CONSTRAINT items_pkey PRIMARY KEY (id);


--
-- Name: journal journal_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.journal
    ADD CONSTRAINT journal_pkey PRIMARY KEY (id);


--
-- Name: key_files key_files_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.key_files
    ADD CONSTRAINT key_files_pkey PRIMARY KEY (name);


--
-- Name: key_packages key_packages_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.key_packages
    ADD CONSTRAINT key_packages_pkey PRIMARY KEY (device, suite, last_resort, hash);


--
-- Name: lanes lanes_peer_class_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.lanes
    ADD CONSTRAINT lanes_peer_class_key UNIQUE (peer, class);


--
-- Name: lanes lanes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.lanes
    ADD CONSTRAINT lanes_pkey PRIMARY KEY (id);


--
-- Name: lease lease_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (one);


--
-- Name: listings listings_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.listings
    ADD CONSTRAINT listings_pkey PRIMARY KEY (room);


--
-- Name: listings listings_position_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.listings
    ADD CONSTRAINT listings_position_key UNIQUE ("position");


--
-- Name: mailbag_usage mailbag_usage_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.mailbag_usage
    ADD CONSTRAINT mailbag_usage_pkey PRIMARY KEY (destination, origin);


--
-- Name: mailbags mailbags_destination_origin_envelope_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.mailbags
    ADD CONSTRAINT mailbags_destination_origin_envelope_key UNIQUE (destination, origin, envelope);


--
-- Name: mailbags_left mailbags_left_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.mailbags_left
    ADD CONSTRAINT mailbags_left_pkey PRIMARY KEY (peer, class);


--
-- Name: mailbags mailbags_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.mailbags
    ADD CONSTRAINT mailbags_pkey PRIMARY KEY (id);


--
-- Name: mailbox mailbox_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.mailbox
    ADD CONSTRAINT mailbox_pkey PRIMARY KEY (device, seq);


--
-- Name: manifest_evidence manifest_evidence_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.manifest_evidence
    ADD CONSTRAINT manifest_evidence_pkey PRIMARY KEY (id);


--
-- Name: manifests manifests_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.manifests
    ADD CONSTRAINT manifests_pkey PRIMARY KEY (domain, seq);


--
-- Name: mark_key mark_key_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.mark_key
    ADD CONSTRAINT mark_key_pkey PRIMARY KEY (one);


--
-- Name: media_quotas media_quotas_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.media_quotas
    ADD CONSTRAINT media_quotas_pkey PRIMARY KEY (account);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (room, device, from_epoch);


--
-- Name: moves moves_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.moves
    ADD CONSTRAINT moves_pkey PRIMARY KEY (account);


--
-- Name: next_names next_names_name_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.next_names
    ADD CONSTRAINT next_names_name_key UNIQUE (name);


--
-- Name: next_names next_names_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.next_names
    ADD CONSTRAINT next_names_pkey PRIMARY KEY (account);


--
-- Name: node_settings node_settings_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.node_settings
    ADD CONSTRAINT node_settings_pkey PRIMARY KEY (node);


--
-- Name: nodes nodes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (node);


--
-- Name: notices notices_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.notices
    ADD CONSTRAINT notices_pkey PRIMARY KEY (id);


--
-- Name: notices_read notices_read_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.notices_read
    ADD CONSTRAINT notices_read_pkey PRIMARY KEY (account, device);


--
-- Name: open_ends open_ends_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.open_ends
    ADD CONSTRAINT open_ends_pkey PRIMARY KEY (room, epoch);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (lane, seq);


--
-- Name: owner owner_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.owner
    ADD CONSTRAINT owner_pkey PRIMARY KEY (one);


--
-- Name: parcels parcels_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.parcels
    ADD CONSTRAINT parcels_pkey PRIMARY KEY (peer, seq);


--
-- Name: peer_rules peer_rules_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.peer_rules
    ADD CONSTRAINT peer_rules_pkey PRIMARY KEY (domain);


--
-- Name: people people_account_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.people
    ADD CONSTRAINT people_account_key UNIQUE (account);


--
-- Name: people people_name_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.people
    ADD CONSTRAINT people_name_key UNIQUE (name);


--
-- Name: people people_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (person);


--
-- Name: people people_sign_in_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.people
    ADD CONSTRAINT people_sign_in_key UNIQUE (sign_in);


--
-- Name: person_words person_words_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.person_words
    ADD CONSTRAINT person_words_pkey PRIMARY KEY (word, name);


--
-- Name: pins pins_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.pins
    ADD CONSTRAINT pins_pkey PRIMARY KEY (domain);


--
-- Name: refusals refusals_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (origin, class, incarnation, seq);


--
-- Name: refused_blobs refused_blobs_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.refused_blobs
    ADD CONSTRAINT refused_blobs_pkey PRIMARY KEY (blob);


--
-- Name: reports reports_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.reports
    ADD CONSTRAINT reports_pkey PRIMARY KEY (id);


--
-- Name: restores restores_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (relay);


--
-- Name: rooms rooms_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.rooms
    ADD CONSTRAINT rooms_pkey PRIMARY KEY (room);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);


--
-- Name: shard_lanes shard_lanes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.shard_lanes
    ADD CONSTRAINT shard_lanes_pkey PRIMARY KEY (peer);


--
-- Name: shards shards_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.shards
    ADD CONSTRAINT shards_pkey PRIMARY KEY (part);


--
-- Name: silences silences_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.silences
    ADD CONSTRAINT silences_pkey PRIMARY KEY (relay);


--
-- Name: slot_outbox slot_outbox_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.slot_outbox
    ADD CONSTRAINT slot_outbox_pkey PRIMARY KEY (peer, slot);


--
-- Name: slots slots_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.slots
    ADD CONSTRAINT slots_pkey PRIMARY KEY (id);


--
-- Name: snapshots snapshots_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.snapshots
    ADD CONSTRAINT snapshots_pkey PRIMARY KEY (room);


--
-- Name: submit_windows submit_windows_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.submit_windows
    ADD CONSTRAINT submit_windows_pkey PRIMARY KEY (device);


--
-- Name: suspensions suspensions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.suspensions
    ADD CONSTRAINT suspensions_pkey PRIMARY KEY (account);


--
-- Name: team_members team_members_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.team_members
    ADD CONSTRAINT team_members_pkey PRIMARY KEY (team, person);


--
-- Name: teams teams_folded_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.teams
    ADD CONSTRAINT teams_folded_key UNIQUE (folded);


--
-- Name: teams teams_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.teams
    ADD CONSTRAINT teams_pkey PRIMARY KEY (team);


--
-- Name: tickets tickets_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.tickets
    ADD CONSTRAINT tickets_pkey PRIMARY KEY (ticket);


--
-- Name: unused_shards unused_shards_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.unused_shards
    ADD CONSTRAINT unused_shards_pkey PRIMARY KEY (name);


--
-- Name: upkeep upkeep_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.upkeep
    ADD CONSTRAINT upkeep_pkey PRIMARY KEY (one);


--
-- Name: wake_key wake_key_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.wake_key
    ADD CONSTRAINT wake_key_pkey PRIMARY KEY (one);


--
-- Name: wakes wakes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.wakes
    ADD CONSTRAINT wakes_pkey PRIMARY KEY (account, device);


--
-- Name: welcomes welcomes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.welcomes
    ADD CONSTRAINT welcomes_pkey PRIMARY KEY (id);


--
-- Name: withheld withheld_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.withheld
    ADD CONSTRAINT withheld_pkey PRIMARY KEY (device, room);


--
-- Name: words words_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.words
    ADD CONSTRAINT words_pkey PRIMARY KEY (relay, mark);


--
-- Name: accounts accounts_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (account);


--
-- Name: activity activity_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (account);


--
-- Name: admin_tokens admin_tokens_name_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.admin_tokens
    ADD CONSTRAINT admin_tokens_name_key UNIQUE (name);


--
-- Name: admin_tokens admin_tokens_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.admin_tokens
    ADD CONSTRAINT admin_tokens_pkey PRIMARY KEY (token_hash);


--
-- Name: admissions admissions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.admissions
    ADD CONSTRAINT admissions_pkey PRIMARY KEY (account);


--
-- Name: aliases aliases_account_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.aliases
    ADD CONSTRAINT aliases_account_key UNIQUE (account);


--
-- Name: aliases aliases_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.aliases
    ADD CONSTRAINT aliases_pkey PRIMARY KEY (name);


--
-- Name: aside aside_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.aside
    ADD CONSTRAINT aside_pkey PRIMARY KEY (id);


--
-- Name: audit audit_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);


--
-- Name: blob_leases blob_leases_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.blob_leases
    ADD CONSTRAINT blob_leases_pkey PRIMARY KEY (account, blob);


--
-- Name: blob_totals blob_totals_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.blob_totals
    ADD CONSTRAINT blob_totals_pkey PRIMARY KEY (cached);


--
-- Name: blob_usage blob_usage_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.blob_usage
    ADD CONSTRAINT blob_usage_pkey PRIMARY KEY (account);


--
-- Name: blobs blobs_blob_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.blobs
    ADD CONSTRAINT blobs_blob_key UNIQUE (blob);


--
-- Name: blobs blobs_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.blobs
    ADD CONSTRAINT blobs_pkey PRIMARY KEY (id);


--
-- Name: blocks blocks_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.blocks
    ADD CONSTRAINT blocks_pkey PRIMARY KEY (by_account, account);


--
-- Name: claims claims_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.claims
    ADD CONSTRAINT claims_pkey PRIMARY KEY (claim_hash);


--
-- Name: code_key code_key_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.code_key
    ADD CONSTRAINT code_key_pkey PRIMARY KEY (one);


--
-- Name: code_prefixes code_prefixes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.code_prefixes
    ADD CONSTRAINT code_prefixes_pkey PRIMARY KEY (day, prefix);


--
-- Name: codes codes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.codes
    ADD CONSTRAINT codes_pkey PRIMARY KEY (account, created);


--
-- Name: commits commits_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.commits
    ADD CONSTRAINT commits_pkey PRIMARY KEY (id);


--
-- Name: commits commits_room_epoch_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.commits
    ADD CONSTRAINT commits_room_epoch_key UNIQUE (room, epoch);


--
-- Name: cursors cursors_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.cursors
    ADD CONSTRAINT cursors_pkey PRIMARY KEY (origin, class, incarnation);


--
-- Name: deletions deletions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.deletions
    ADD CONSTRAINT deletions_pkey PRIMARY KEY (account);


--
-- Name: device_state device_state_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.device_state
    ADD CONSTRAINT device_state_pkey PRIMARY KEY (device);


--
-- Name: devices devices_account_device_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.devices
    ADD CONSTRAINT devices_account_device_key UNIQUE (account, device);


--
-- Name: devices devices_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.devices
    ADD CONSTRAINT devices_pkey PRIMARY KEY (id);


--
-- Name: digest_keys digest_keys_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.digest_keys
    ADD CONSTRAINT digest_keys_pkey PRIMARY KEY (room);


--
-- Name: digest_shards digest_shards_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.digest_shards
    ADD CONSTRAINT digest_shards_pkey PRIMARY KEY (shard);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (account, seq);


--
-- Name: evidence evidence_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.evidence
    ADD CONSTRAINT evidence_pkey PRIMARY KEY (id);


--
-- Name: evidence evidence_room_epoch_commit_hash_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.evidence
    ADD CONSTRAINT evidence_room_epoch_commit_hash_key UNIQUE (room, epoch, commit_hash);


--
-- Name: exclusions exclusions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.exclusions
    ADD CONSTRAINT exclusions_pkey PRIMARY KEY (room, account);


--
-- Name: forks forks_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.forks
    ADD CONSTRAINT forks_pkey PRIMARY KEY (room, epoch, relay);


--
-- Name: former_names former_names_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.former_names
    ADD CONSTRAINT former_names_pkey PRIMARY KEY (name);


--
-- Name: group_infos group_infos_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.group_infos
    ADD CONSTRAINT group_infos_pkey PRIMARY KEY (room);


--
-- Name: identities identities_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.identities
    ADD CONSTRAINT identities_pkey PRIMARY KEY (issuer, subject);


--
-- Name: invites invites_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.invites
    ADD CONSTRAINT invites_pkey PRIMARY KEY (token_hash);


--
-- Name: items items_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.items
    ADD CONSTRAINT items_pkey PRIMARY KEY (id);


--
-- Name: journal journal_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.journal
    ADD CONSTRAINT journal_pkey PRIMARY KEY (id);


--
-- Name: key_files key_files_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.key_files
    ADD CONSTRAINT key_files_pkey PRIMARY KEY (name);


--
-- Name: key_packages key_packages_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.key_packages
    ADD CONSTRAINT key_packages_pkey PRIMARY KEY (device, suite, last_resort, hash);


--
-- Name: lanes lanes_peer_class_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.lanes
    ADD CONSTRAINT lanes_peer_class_key UNIQUE (peer, class);


--
-- Name: lanes lanes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.lanes
    ADD CONSTRAINT lanes_pkey PRIMARY KEY (id);


--
-- Name: lease lease_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (one);


--
-- Name: listings listings_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.listings
    ADD CONSTRAINT listings_pkey PRIMARY KEY (room);


--
-- Name: listings listings_position_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.listings
    ADD CONSTRAINT listings_position_key UNIQUE ("position");


--
-- Name: mailbag_usage mailbag_usage_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.mailbag_usage
    ADD CONSTRAINT mailbag_usage_pkey PRIMARY KEY (destination, origin);


--
-- Name: mailbags mailbags_destination_origin_envelope_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.mailbags
    ADD CONSTRAINT mailbags_destination_origin_envelope_key UNIQUE (destination, origin, envelope);


--
-- Name: mailbags_left mailbags_left_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.mailbags_left
    ADD CONSTRAINT mailbags_left_pkey PRIMARY KEY (peer, class);


--
-- Name: mailbags mailbags_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.mailbags
    ADD CONSTRAINT mailbags_pkey PRIMARY KEY (id);


--
-- Name: mailbox mailbox_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.mailbox
    ADD CONSTRAINT mailbox_pkey PRIMARY KEY (device, seq);


--
-- Name: manifest_evidence manifest_evidence_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.manifest_evidence
    ADD CONSTRAINT manifest_evidence_pkey PRIMARY KEY (id);


--
-- Name: manifests manifests_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.manifests
    ADD CONSTRAINT manifests_pkey PRIMARY KEY (domain, seq);


--
-- Name: mark_key mark_key_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.mark_key
    ADD CONSTRAINT mark_key_pkey PRIMARY KEY (one);


--
-- Name: media_quotas media_quotas_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.media_quotas
    ADD CONSTRAINT media_quotas_pkey PRIMARY KEY (account);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (room, device, from_epoch);


--
-- Name: moves moves_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.moves
    ADD CONSTRAINT moves_pkey PRIMARY KEY (account);


--
-- Name: next_names next_names_name_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.next_names
    ADD CONSTRAINT next_names_name_key UNIQUE (name);


--
-- Name: next_names next_names_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.next_names
    ADD CONSTRAINT next_names_pkey PRIMARY KEY (account);


--
-- Name: node_settings node_settings_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.node_settings
    ADD CONSTRAINT node_settings_pkey PRIMARY KEY (node);


--
-- Name: nodes nodes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (node);


--
-- Name: notices notices_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.notices
    ADD CONSTRAINT notices_pkey PRIMARY KEY (id);


--
-- Name: notices_read notices_read_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.notices_read
    ADD CONSTRAINT notices_read_pkey PRIMARY KEY (account, device);


--
-- Name: open_ends open_ends_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.open_ends
    ADD CONSTRAINT open_ends_pkey PRIMARY KEY (room, epoch);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (lane, seq);


--
-- Name: owner owner_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.owner
    ADD CONSTRAINT owner_pkey PRIMARY KEY (one);


--
-- Name: parcels parcels_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.parcels
    ADD CONSTRAINT parcels_pkey PRIMARY KEY (peer, seq);


--
-- Name: peer_rules peer_rules_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.peer_rules
    ADD CONSTRAINT peer_rules_pkey PRIMARY KEY (domain);


--
-- Name: people people_account_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.people
    ADD CONSTRAINT people_account_key UNIQUE (account);


--
-- Name: people people_name_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.people
    ADD CONSTRAINT people_name_key UNIQUE (name);


--
-- Name: people people_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (person);


--
-- Name: people people_sign_in_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.people
    ADD CONSTRAINT people_sign_in_key UNIQUE (sign_in);


--
-- Name: person_words person_words_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.person_words
    ADD CONSTRAINT person_words_pkey PRIMARY KEY (word, name);


--
-- Name: pins pins_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.pins
    ADD CONSTRAINT pins_pkey PRIMARY KEY (domain);


--
-- Name: refusals refusals_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (origin, class, incarnation, seq);


--
-- Name: refused_blobs refused_blobs_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.refused_blobs
    ADD CONSTRAINT refused_blobs_pkey PRIMARY KEY (blob);


--
-- Name: reports reports_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.reports
    ADD CONSTRAINT reports_pkey PRIMARY KEY (id);


--
-- Name: restores restores_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (relay);


--
-- Name: rooms rooms_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.rooms
    ADD CONSTRAINT rooms_pkey PRIMARY KEY (room);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);


--
-- Name: shard_lanes shard_lanes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.shard_lanes
    ADD CONSTRAINT shard_lanes_pkey PRIMARY KEY (peer);


--
-- Name: shards shards_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.shards
    ADD CONSTRAINT shards_pkey PRIMARY KEY (part);


--
-- Name: silences silences_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.silences
    ADD CONSTRAINT silences_pkey PRIMARY KEY (relay);


--
-- Name: slot_outbox slot_outbox_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.slot_outbox
    ADD CONSTRAINT slot_outbox_pkey PRIMARY KEY (peer, slot);


--
-- Name: slots slots_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.slots
    ADD CONSTRAINT slots_pkey PRIMARY KEY (id);


--
-- Name: snapshots snapshots_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.snapshots
    ADD CONSTRAINT snapshots_pkey PRIMARY KEY (room);


--
-- Name: submit_windows submit_windows_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.submit_windows
    ADD CONSTRAINT submit_windows_pkey PRIMARY KEY (device);


--
-- Name: suspensions suspensions_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.suspensions
    ADD CONSTRAINT suspensions_pkey PRIMARY KEY (account);


--
-- Name: team_members team_members_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.team_members
    ADD CONSTRAINT team_members_pkey PRIMARY KEY (team, person);


--
-- Name: teams teams_folded_key; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.teams
    ADD CONSTRAINT teams_folded_key UNIQUE (folded);


--
-- Name: teams teams_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.teams
    ADD CONSTRAINT teams_pkey PRIMARY KEY (team);


--
-- Name: tickets tickets_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.tickets
    ADD CONSTRAINT tickets_pkey PRIMARY KEY (ticket);


--
-- Name: unused_shards unused_shards_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.unused_shards
    ADD CONSTRAINT unused_shards_pkey PRIMARY KEY (name);


--
-- Name: upkeep upkeep_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.upkeep
    ADD CONSTRAINT upkeep_pkey PRIMARY KEY (one);


--
-- Name: wake_key wake_key_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.wake_key
    ADD CONSTRAINT wake_key_pkey PRIMARY KEY (one);


--
-- Name: wakes wakes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.wakes
    ADD CONSTRAINT wakes_pkey PRIMARY KEY (account, device);


--
-- Name: welcomes welcomes_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.welcomes
    ADD CONSTRAINT welcomes_pkey PRIMARY KEY (id);


--
-- Name: withheld withheld_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.withheld
    ADD CONSTRAINT withheld_pkey PRIMARY KEY (device, room);


--
-- Name: words words_pkey; Type: CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.words
    ADD CONSTRAINT words_pkey PRIMARY KEY (relay, mark);


--
-- Name: accounts accounts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (account);


--
-- Name: activity activity_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (account);


--
-- Name: admin_tokens admin_tokens_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admin_tokens
    ADD CONSTRAINT admin_tokens_name_key UNIQUE (name);


--
-- Name: admin_tokens admin_tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admin_tokens
    ADD CONSTRAINT admin_tokens_pkey PRIMARY KEY (token_hash);


--
-- Name: admissions admissions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.admissions
    ADD CONSTRAINT admissions_pkey PRIMARY KEY (account);


--
-- Name: aliases aliases_account_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.aliases
    ADD CONSTRAINT aliases_account_key UNIQUE (account);


--
-- Name: aliases aliases_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.aliases
    ADD CONSTRAINT aliases_pkey PRIMARY KEY (name);


--
-- Name: aside aside_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.aside
    ADD CONSTRAINT aside_pkey PRIMARY KEY (id);


--
-- Name: audit audit_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);


--
-- Name: blob_leases blob_leases_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blob_leases
    ADD CONSTRAINT blob_leases_pkey PRIMARY KEY (account, blob);


--
-- Name: blob_totals blob_totals_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blob_totals
    ADD CONSTRAINT blob_totals_pkey PRIMARY KEY (cached);


--
-- Name: blob_usage blob_usage_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blob_usage
    ADD CONSTRAINT blob_usage_pkey PRIMARY KEY (account);


--
-- Name: blobs blobs_blob_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blobs
    ADD CONSTRAINT blobs_blob_key UNIQUE (blob);


--
-- Name: blobs blobs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blobs
    ADD CONSTRAINT blobs_pkey PRIMARY KEY (id);


--
-- Name: blocks blocks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blocks
    ADD CONSTRAINT blocks_pkey PRIMARY KEY (by_account, account);


--
-- Name: claims claims_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.claims
    ADD CONSTRAINT claims_pkey PRIMARY KEY (claim_hash);


--
-- Name: code_key code_key_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.code_key
    ADD CONSTRAINT code_key_pkey PRIMARY KEY (one);


--
-- Name: code_prefixes code_prefixes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.code_prefixes
    ADD CONSTRAINT code_prefixes_pkey PRIMARY KEY (day, prefix);


--
-- Name: codes codes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.codes
    ADD CONSTRAINT codes_pkey PRIMARY KEY (account, created);


--
-- Name: commits commits_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.commits
    ADD CONSTRAINT commits_pkey PRIMARY KEY (id);


--
-- Name: commits commits_room_epoch_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.commits
    ADD CONSTRAINT commits_room_epoch_key UNIQUE (room, epoch);


--
-- Name: cursors cursors_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.cursors
    ADD CONSTRAINT cursors_pkey PRIMARY KEY (origin, class, incarnation);


--
-- Name: deletions deletions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deletions
    ADD CONSTRAINT deletions_pkey PRIMARY KEY (account);


--
-- Name: device_state device_state_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.device_state
    ADD CONSTRAINT device_state_pkey PRIMARY KEY (device);


--
-- Name: devices devices_account_device_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.devices
    ADD CONSTRAINT devices_account_device_key UNIQUE (account, device);


--
-- Name: devices devices_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.devices
    ADD CONSTRAINT devices_pkey PRIMARY KEY (id);


--
-- Name: digest_keys digest_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.digest_keys
    ADD CONSTRAINT digest_keys_pkey PRIMARY KEY (room);


--
-- Name: digest_shards digest_shards_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.digest_shards
    ADD CONSTRAINT digest_shards_pkey PRIMARY KEY (shard);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (account, seq);


--
-- Name: evidence evidence_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.evidence
    ADD CONSTRAINT evidence_pkey PRIMARY KEY (id);


--
-- Name: evidence evidence_room_epoch_commit_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.evidence
    ADD CONSTRAINT evidence_room_epoch_commit_hash_key UNIQUE (room, epoch, commit_hash);


--
-- Name: exclusions exclusions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.exclusions
    ADD CONSTRAINT exclusions_pkey PRIMARY KEY (room, account);


--
-- Name: forks forks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.forks
    ADD CONSTRAINT forks_pkey PRIMARY KEY (room, epoch, relay);


--
-- Name: former_names former_names_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.former_names
    ADD CONSTRAINT former_names_pkey PRIMARY KEY (name);


--
-- Name: group_infos group_infos_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.group_infos
    ADD CONSTRAINT group_infos_pkey PRIMARY KEY (room);


--
-- Name: identities identities_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.identities
    ADD CONSTRAINT identities_pkey PRIMARY KEY (issuer, subject);


--
-- Name: invites invites_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invites
    ADD CONSTRAINT invites_pkey PRIMARY KEY (token_hash);


--
-- Name: items items_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.items
    ADD CONSTRAINT items_pkey PRIMARY KEY (id);


--
-- Name: journal journal_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.journal
    ADD CONSTRAINT journal_pkey PRIMARY KEY (id);


--
-- Name: key_files key_files_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.key_files
    ADD CONSTRAINT key_files_pkey PRIMARY KEY (name);


--
-- Name: key_packages key_packages_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.key_packages
    ADD CONSTRAINT key_packages_pkey PRIMARY KEY (device, suite, last_resort, hash);


--
-- Name: lanes lanes_peer_class_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.lanes
    ADD CONSTRAINT lanes_peer_class_key UNIQUE (peer, class);


--
-- Name: lanes lanes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.lanes
    ADD CONSTRAINT lanes_pkey PRIMARY KEY (id);


--
-- Name: lease lease_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (one);


--
-- Name: listings listings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.listings
    ADD CONSTRAINT listings_pkey PRIMARY KEY (room);


--
-- Name: listings listings_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.listings
    ADD CONSTRAINT listings_position_key UNIQUE ("position");


--
-- Name: mailbag_usage mailbag_usage_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mailbag_usage
    ADD CONSTRAINT mailbag_usage_pkey PRIMARY KEY (destination, origin);


--
-- Name: mailbags mailbags_destination_origin_envelope_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mailbags
    ADD CONSTRAINT mailbags_destination_origin_envelope_key UNIQUE (destination, origin, envelope);


--
-- Name: mailbags_left mailbags_left_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mailbags_left
    ADD CONSTRAINT mailbags_left_pkey PRIMARY KEY (peer, class);


--
-- Name: mailbags mailbags_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mailbags
    ADD CONSTRAINT mailbags_pkey PRIMARY KEY (id);


--
-- Name: mailbox mailbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mailbox
    ADD CONSTRAINT mailbox_pkey PRIMARY KEY (device, seq);


--
-- Name: manifest_evidence manifest_evidence_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.manifest_evidence
    ADD CONSTRAINT manifest_evidence_pkey PRIMARY KEY (id);


--
-- Name: manifests manifests_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.manifests
    ADD CONSTRAINT manifests_pkey PRIMARY KEY (domain, seq);


--
-- Name: mark_key mark_key_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mark_key
    ADD CONSTRAINT mark_key_pkey PRIMARY KEY (one);


--
-- Name: media_quotas media_quotas_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.media_quotas
    ADD CONSTRAINT media_quotas_pkey PRIMARY KEY (account);


--
-- Name: members members_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (room, device, from_epoch);


--
-- Name: moves moves_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.moves
    ADD CONSTRAINT moves_pkey PRIMARY KEY (account);


--
-- Name: next_names next_names_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.next_names
    ADD CONSTRAINT next_names_name_key UNIQUE (name);


--
-- Name: next_names next_names_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.next_names
    ADD CONSTRAINT next_names_pkey PRIMARY KEY (account);


--
-- Name: node_settings node_settings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.node_settings
    ADD CONSTRAINT node_settings_pkey PRIMARY KEY (node);


--
-- Name: nodes nodes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (node);


--
-- Name: notices notices_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notices
    ADD CONSTRAINT notices_pkey PRIMARY KEY (id);


--
-- Name: notices_read notices_read_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notices_read
    ADD CONSTRAINT notices_read_pkey PRIMARY KEY (account, device);


--
-- Name: open_ends open_ends_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.open_ends
    ADD CONSTRAINT open_ends_pkey PRIMARY KEY (room, epoch);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (lane, seq);


--
-- Name: owner owner_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.owner
    ADD CONSTRAINT owner_pkey PRIMARY KEY (one);


--
-- Name: parcels parcels_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.parcels
    ADD CONSTRAINT parcels_pkey PRIMARY KEY (peer, seq);


--
-- Name: peer_rules peer_rules_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.peer_rules
    ADD CONSTRAINT peer_rules_pkey PRIMARY KEY (domain);


--
-- Name: people people_account_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_account_key UNIQUE (account);


--
-- Name: people people_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_name_key UNIQUE (name);


--
-- Name: people people_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (person);


--
-- Name: people people_sign_in_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.people
    ADD CONSTRAINT people_sign_in_key UNIQUE (sign_in);


--
-- Name: person_words person_words_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.person_words
    ADD CONSTRAINT person_words_pkey PRIMARY KEY (word, name);


--
-- Name: pins pins_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pins
    ADD CONSTRAINT pins_pkey PRIMARY KEY (domain);


--
-- Name: refusals refusals_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (origin, class, incarnation, seq);


--
-- Name: refused_blobs refused_blobs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refused_blobs
    ADD CONSTRAINT refused_blobs_pkey PRIMARY KEY (blob);


--
-- Name: reports reports_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reports
    ADD CONSTRAINT reports_pkey PRIMARY KEY (id);


--
-- Name: restores restores_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (relay);


--
-- Name: rooms rooms_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rooms
    ADD CONSTRAINT rooms_pkey PRIMARY KEY (room);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);


--
-- Name: shard_lanes shard_lanes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.shard_lanes
    ADD CONSTRAINT shard_lanes_pkey PRIMARY KEY (peer);


--
-- Name: shards shards_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.shards
    ADD CONSTRAINT shards_pkey PRIMARY KEY (part);


--
-- Name: silences silences_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.silences
    ADD CONSTRAINT silences_pkey PRIMARY KEY (relay);


--
-- Name: slot_outbox slot_outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.slot_outbox
    ADD CONSTRAINT slot_outbox_pkey PRIMARY KEY (peer, slot);


--
-- Name: slots slots_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.slots
    ADD CONSTRAINT slots_pkey PRIMARY KEY (id);


--
-- Name: snapshots snapshots_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.snapshots
    ADD CONSTRAINT snapshots_pkey PRIMARY KEY (room);


--
-- Name: submit_windows submit_windows_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.submit_windows
    ADD CONSTRAINT submit_windows_pkey PRIMARY KEY (device);


--
-- Name: suspensions suspensions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.suspensions
    ADD CONSTRAINT suspensions_pkey PRIMARY KEY (account);


--
-- Name: team_members team_members_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.team_members
    ADD CONSTRAINT team_members_pkey PRIMARY KEY (team, person);


--
-- Name: teams teams_folded_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.teams
    ADD CONSTRAINT teams_folded_key UNIQUE (folded);


--
-- Name: teams teams_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.teams
    ADD CONSTRAINT teams_pkey PRIMARY KEY (team);


--
-- Name: tickets tickets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tickets
    ADD CONSTRAINT tickets_pkey PRIMARY KEY (ticket);


--
-- Name: unused_shards unused_shards_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.unused_shards
    ADD CONSTRAINT unused_shards_pkey PRIMARY KEY (name);


--
-- Name: upkeep upkeep_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.upkeep
    ADD CONSTRAINT upkeep_pkey PRIMARY KEY (one);


--
-- Name: wake_key wake_key_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.wake_key
    ADD CONSTRAINT wake_key_pkey PRIMARY KEY (one);


--
-- Name: wakes wakes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.wakes
    ADD CONSTRAINT wakes_pkey PRIMARY KEY (account, device);


--
-- Name: welcomes welcomes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.welcomes
    ADD CONSTRAINT welcomes_pkey PRIMARY KEY (id);


--
-- Name: withheld withheld_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.withheld
    ADD CONSTRAINT withheld_pkey PRIMARY KEY (device, room);


--
-- Name: words words_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.words
    ADD CONSTRAINT words_pkey PRIMARY KEY (relay, mark);


--
-- Name: aside_origin; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX aside_origin ON posthouse_92c61bf1_shard1.aside USING btree (origin);


--
-- Name: aside_room; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX aside_room ON posthouse_92c61bf1_shard1.aside USING btree (room, origin);


--
-- Name: aside_unreported; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX aside_unreported ON posthouse_92c61bf1_shard1.aside USING btree (received) WHERE (reported = 0);


--
-- Name: blob_leases_blob; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX blob_leases_blob ON posthouse_92c61bf1_shard1.blob_leases USING btree (blob);


--
-- Name: blob_leases_expiry; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX blob_leases_expiry ON posthouse_92c61bf1_shard1.blob_leases USING btree (expires);


--
-- Name: blobs_cached; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX blobs_cached ON posthouse_92c61bf1_shard1.blobs USING btree (used) WHERE (chunks IS NULL);


--
-- Name: codes_address; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX codes_address ON posthouse_92c61bf1_shard1.codes USING btree (address, created);


--
-- Name: exclusions_account; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX exclusions_account ON posthouse_92c61bf1_shard1.exclusions USING btree (account);


--
-- Name: former_names_account; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX former_names_account ON posthouse_92c61bf1_shard1.former_names USING btree (account);


--
-- Name: identities_account; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX identities_account ON posthouse_92c61bf1_shard1.identities USING btree (account);


--
-- Name: identities_subject; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX identities_subject ON posthouse_92c61bf1_shard1.identities USING btree (subject);


--
-- Name: invites_person; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX invites_person ON posthouse_92c61bf1_shard1.invites USING btree (person) WHERE (person IS NOT NULL);


--
-- Name: items_welcome; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX items_welcome ON posthouse_92c61bf1_shard1.items USING btree (welcome) WHERE (welcome IS NOT NULL);


--
-- Name: mailbags_order; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX mailbags_order ON posthouse_92c61bf1_shard1.mailbags USING btree (destination, origin, id);


--
-- Name: mailbags_until; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX mailbags_until ON posthouse_92c61bf1_shard1.mailbags USING btree (until);


--
-- Name: mailbox_item; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX mailbox_item ON posthouse_92c61bf1_shard1.mailbox USING btree (item);


--
-- Name: manifest_evidence_domain; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX manifest_evidence_domain ON posthouse_92c61bf1_shard1.manifest_evidence USING btree (domain);


--
-- Name: members_account; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX members_account ON posthouse_92c61bf1_shard1.members USING btree (account, room) WHERE (to_epoch IS NULL);


--
-- Name: members_device; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX members_device ON posthouse_92c61bf1_shard1.members USING btree (device) WHERE (to_epoch IS NULL);


--
-- Name: members_home; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX members_home ON posthouse_92c61bf1_shard1.members USING btree (home, room) WHERE (to_epoch IS NULL);


--
-- Name: outbox_item; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX outbox_item ON posthouse_92c61bf1_shard1.outbox USING btree (item);


--
-- Name: people_called; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX people_called ON posthouse_92c61bf1_shard1.people USING btree (lower(full_name));


--
-- Name: people_deactivated; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX people_deactivated ON posthouse_92c61bf1_shard1.people USING btree (deactivated) WHERE (deactivated IS NOT NULL);


--
-- Name: people_external; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX people_external ON posthouse_92c61bf1_shard1.people USING btree (external_id) WHERE (external_id IS NOT NULL);


--
-- Name: people_guests; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX people_guests ON posthouse_92c61bf1_shard1.people USING btree (guest_until) WHERE (guest_until IS NOT NULL);


--
-- Name: people_scim; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX people_scim ON posthouse_92c61bf1_shard1.people USING btree (name) WHERE ((scim IS NOT NULL) AND (removed IS NULL));


--
-- Name: people_unindexed; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX people_unindexed ON posthouse_92c61bf1_shard1.people USING btree (name) WHERE (words = ''::text);


--
-- Name: person_words_name; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX person_words_name ON posthouse_92c61bf1_shard1.person_words USING btree (name, word);


--
-- Name: rooms_hub; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX rooms_hub ON posthouse_92c61bf1_shard1.rooms USING btree (hub) WHERE (active = 1);


--
-- Name: rooms_team_wait; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX rooms_team_wait ON posthouse_92c61bf1_shard1.rooms USING btree (room) WHERE (team_wait > 0);


--
-- Name: sessions_device; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX sessions_device ON posthouse_92c61bf1_shard1.sessions USING btree (account, device);


--
-- Name: slot_outbox_change; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX slot_outbox_change ON posthouse_92c61bf1_shard1.slot_outbox USING btree (peer, change);


--
-- Name: slot_outbox_slot; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX slot_outbox_slot ON posthouse_92c61bf1_shard1.slot_outbox USING btree (slot);


--
-- Name: slots_device; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX slots_device ON posthouse_92c61bf1_shard1.slots USING btree (device) WHERE (device IS NOT NULL);


--
-- Name: slots_room; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX slots_room ON posthouse_92c61bf1_shard1.slots USING btree (room);


--
-- Name: team_members_person; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX team_members_person ON posthouse_92c61bf1_shard1.team_members USING btree (person);


--
-- Name: teams_external; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX teams_external ON posthouse_92c61bf1_shard1.teams USING btree (external_id) WHERE (external_id IS NOT NULL);


--
-- Name: withheld_room; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX withheld_room ON posthouse_92c61bf1_shard1.withheld USING btree (room);


--
-- Name: words_created; Type: INDEX; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE INDEX words_created ON posthouse_92c61bf1_shard1.words USING btree (created);


--
-- Name: aside_origin; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX aside_origin ON posthouse_92c61bf1_shard2.aside USING btree (origin);


--
-- Name: aside_room; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX aside_room ON posthouse_92c61bf1_shard2.aside USING btree (room, origin);


--
-- Name: aside_unreported; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX aside_unreported ON posthouse_92c61bf1_shard2.aside USING btree (received) WHERE (reported = 0);


--
-- Name: blob_leases_blob; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX blob_leases_blob ON posthouse_92c61bf1_shard2.blob_leases USING btree (blob);


--
-- Name: blob_leases_expiry; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX blob_leases_expiry ON posthouse_92c61bf1_shard2.blob_leases USING btree (expires);


--
-- Name: blobs_cached; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX blobs_cached ON posthouse_92c61bf1_shard2.blobs USING btree (used) WHERE (chunks IS NULL);


--
-- Name: codes_address; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX codes_address ON posthouse_92c61bf1_shard2.codes USING btree (address, created);


--
-- Name: exclusions_account; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX exclusions_account ON posthouse_92c61bf1_shard2.exclusions USING btree (account);


--
-- Name: former_names_account; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX former_names_account ON posthouse_92c61bf1_shard2.former_names USING btree (account);


--
-- Name: identities_account; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX identities_account ON posthouse_92c61bf1_shard2.identities USING btree (account);


--
-- Name: identities_subject; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX identities_subject ON posthouse_92c61bf1_shard2.identities USING btree (subject);


--
-- Name: invites_person; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX invites_person ON posthouse_92c61bf1_shard2.invites USING btree (person) WHERE (person IS NOT NULL);


--
-- Name: items_welcome; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX items_welcome ON posthouse_92c61bf1_shard2.items USING btree (welcome) WHERE (welcome IS NOT NULL);


--
-- Name: mailbags_order; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX mailbags_order ON posthouse_92c61bf1_shard2.mailbags USING btree (destination, origin, id);


--
-- Name: mailbags_until; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX mailbags_until ON posthouse_92c61bf1_shard2.mailbags USING btree (until);


--
-- Name: mailbox_item; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX mailbox_item ON posthouse_92c61bf1_shard2.mailbox USING btree (item);


--
-- Name: manifest_evidence_domain; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX manifest_evidence_domain ON posthouse_92c61bf1_shard2.manifest_evidence USING btree (domain);


--
-- Name: members_account; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX members_account ON posthouse_92c61bf1_shard2.members USING btree (account, room) WHERE (to_epoch IS NULL);


--
-- Name: members_device; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX members_device ON posthouse_92c61bf1_shard2.members USING btree (device) WHERE (to_epoch IS NULL);


--
-- Name: members_home; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX members_home ON posthouse_92c61bf1_shard2.members USING btree (home, room) WHERE (to_epoch IS NULL);


--
-- Name: outbox_item; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX outbox_item ON posthouse_92c61bf1_shard2.outbox USING btree (item);


--
-- Name: people_called; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX people_called ON posthouse_92c61bf1_shard2.people USING btree (lower(full_name));


--
-- Name: people_deactivated; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX people_deactivated ON posthouse_92c61bf1_shard2.people USING btree (deactivated) WHERE (deactivated IS NOT NULL);


--
-- Name: people_external; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX people_external ON posthouse_92c61bf1_shard2.people USING btree (external_id) WHERE (external_id IS NOT NULL);


--
-- Name: people_guests; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX people_guests ON posthouse_92c61bf1_shard2.people USING btree (guest_until) WHERE (guest_until IS NOT NULL);


--
-- Name: people_scim; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX people_scim ON posthouse_92c61bf1_shard2.people USING btree (name) WHERE ((scim IS NOT NULL) AND (removed IS NULL));


--
-- Name: people_unindexed; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX people_unindexed ON posthouse_92c61bf1_shard2.people USING btree (name) WHERE (words = ''::text);


--
-- Name: person_words_name; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX person_words_name ON posthouse_92c61bf1_shard2.person_words USING btree (name, word);


--
-- Name: rooms_hub; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX rooms_hub ON posthouse_92c61bf1_shard2.rooms USING btree (hub) WHERE (active = 1);


--
-- Name: rooms_team_wait; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX rooms_team_wait ON posthouse_92c61bf1_shard2.rooms USING btree (room) WHERE (team_wait > 0);


--
-- Name: sessions_device; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX sessions_device ON posthouse_92c61bf1_shard2.sessions USING btree (account, device);


--
-- Name: slot_outbox_change; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX slot_outbox_change ON posthouse_92c61bf1_shard2.slot_outbox USING btree (peer, change);


--
-- Name: slot_outbox_slot; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX slot_outbox_slot ON posthouse_92c61bf1_shard2.slot_outbox USING btree (slot);


--
-- Name: slots_device; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX slots_device ON posthouse_92c61bf1_shard2.slots USING btree (device) WHERE (device IS NOT NULL);


--
-- Name: slots_room; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX slots_room ON posthouse_92c61bf1_shard2.slots USING btree (room);


--
-- Name: team_members_person; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX team_members_person ON posthouse_92c61bf1_shard2.team_members USING btree (person);


--
-- Name: teams_external; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX teams_external ON posthouse_92c61bf1_shard2.teams USING btree (external_id) WHERE (external_id IS NOT NULL);


--
-- Name: withheld_room; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX withheld_room ON posthouse_92c61bf1_shard2.withheld USING btree (room);


--
-- Name: words_created; Type: INDEX; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE INDEX words_created ON posthouse_92c61bf1_shard2.words USING btree (created);


--
-- Name: aside_origin; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX aside_origin ON public.aside USING btree (origin);


--
-- Name: aside_room; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX aside_room ON public.aside USING btree (room, origin);


--
-- Name: aside_unreported; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX aside_unreported ON public.aside USING btree (received) WHERE (reported = 0);


--
-- Name: blob_leases_blob; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX blob_leases_blob ON public.blob_leases USING btree (blob);


--
-- Name: blob_leases_expiry; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX blob_leases_expiry ON public.blob_leases USING btree (expires);


--
-- Name: blobs_cached; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX blobs_cached ON public.blobs USING btree (used) WHERE (chunks IS NULL);


--
-- Name: codes_address; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX codes_address ON public.codes USING btree (address, created);


--
-- Name: exclusions_account; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX exclusions_account ON public.exclusions USING btree (account);


--
-- Name: former_names_account; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX former_names_account ON public.former_names USING btree (account);


--
-- Name: identities_account; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX identities_account ON public.identities USING btree (account);


--
-- Name: identities_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX identities_subject ON public.identities USING btree (subject);


--
-- Name: invites_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX invites_person ON public.invites USING btree (person) WHERE (person IS NOT NULL);


--
-- Name: items_welcome; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX items_welcome ON public.items USING btree (welcome) WHERE (welcome IS NOT NULL);


--
-- Name: mailbags_order; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mailbags_order ON public.mailbags USING btree (destination, origin, id);


--
-- Name: mailbags_until; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mailbags_until ON public.mailbags USING btree (until);


--
-- Name: mailbox_item; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX mailbox_item ON public.mailbox USING btree (item);


--
-- Name: manifest_evidence_domain; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX manifest_evidence_domain ON public.manifest_evidence USING btree (domain);


--
-- Name: members_account; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX members_account ON public.members USING btree (account, room) WHERE (to_epoch IS NULL);


--
-- Name: members_device; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX members_device ON public.members USING btree (device) WHERE (to_epoch IS NULL);


--
-- Name: members_home; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX members_home ON public.members USING btree (home, room) WHERE (to_epoch IS NULL);


--
-- Name: outbox_item; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outbox_item ON public.outbox USING btree (item);


--
-- Name: people_called; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_called ON public.people USING btree (lower(full_name));


--
-- Name: people_deactivated; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_deactivated ON public.people USING btree (deactivated) WHERE (deactivated IS NOT NULL);


--
-- Name: people_external; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_external ON public.people USING btree (external_id) WHERE (external_id IS NOT NULL);


--
-- Name: people_guests; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_guests ON public.people USING btree (guest_until) WHERE (guest_until IS NOT NULL);


--
-- Name: people_scim; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_scim ON public.people USING btree (name) WHERE ((scim IS NOT NULL) AND (removed IS NULL));


--
-- Name: people_unindexed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX people_unindexed ON public.people USING btree (name) WHERE (words = ''::text);


--
-- Name: person_words_name; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX person_words_name ON public.person_words USING btree (name, word);


--
-- Name: rooms_hub; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX rooms_hub ON public.rooms USING btree (hub) WHERE (active = 1);


--
-- Name: rooms_team_wait; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX rooms_team_wait ON public.rooms USING btree (room) WHERE (team_wait > 0);


--
-- Name: sessions_device; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_device ON public.sessions USING btree (account, device);


--
-- Name: slot_outbox_change; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX slot_outbox_change ON public.slot_outbox USING btree (peer, change);


--
-- Name: slot_outbox_slot; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX slot_outbox_slot ON public.slot_outbox USING btree (slot);


--
-- Name: slots_device; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX slots_device ON public.slots USING btree (device) WHERE (device IS NOT NULL);


--
-- Name: slots_room; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX slots_room ON public.slots USING btree (room);


--
-- Name: team_members_person; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX team_members_person ON public.team_members USING btree (person);


--
-- Name: teams_external; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX teams_external ON public.teams USING btree (external_id) WHERE (external_id IS NOT NULL);


--
-- Name: withheld_room; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX withheld_room ON public.withheld USING btree (room);


--
-- Name: words_created; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX words_created ON public.words USING btree (created);


--
-- Name: blob_leases blob_leases_come; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER blob_leases_come AFTER INSERT ON posthouse_92c61bf1_shard1.blob_leases FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.blob_leases_come();


--
-- Name: blob_leases blob_leases_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER blob_leases_go AFTER DELETE ON posthouse_92c61bf1_shard1.blob_leases FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.blob_leases_go();


--
-- Name: blobs blobs_change; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER blobs_change AFTER UPDATE OF bytes, chunks ON posthouse_92c61bf1_shard1.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.blobs_change();


--
-- Name: blobs blobs_come; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER blobs_come AFTER INSERT ON posthouse_92c61bf1_shard1.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.blobs_come();


--
-- Name: blobs blobs_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER blobs_go AFTER DELETE ON posthouse_92c61bf1_shard1.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.blobs_go();


--
-- Name: blobs blobs_refused; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER blobs_refused BEFORE INSERT ON posthouse_92c61bf1_shard1.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.blobs_refused();


--
-- Name: mailbags mailbags_come; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER mailbags_come AFTER INSERT ON posthouse_92c61bf1_shard1.mailbags FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.mailbags_come();


--
-- Name: mailbags mailbags_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER mailbags_go AFTER DELETE ON posthouse_92c61bf1_shard1.mailbags FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.mailbags_go();


--
-- Name: slots slots_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard1; Owner: -
--

CREATE TRIGGER slots_go AFTER DELETE ON posthouse_92c61bf1_shard1.slots FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard1.slots_go();


--
-- Name: blob_leases blob_leases_come; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER blob_leases_come AFTER INSERT ON posthouse_92c61bf1_shard2.blob_leases FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.blob_leases_come();


--
-- Name: blob_leases blob_leases_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER blob_leases_go AFTER DELETE ON posthouse_92c61bf1_shard2.blob_leases FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.blob_leases_go();


--
-- Name: blobs blobs_change; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER blobs_change AFTER UPDATE OF bytes, chunks ON posthouse_92c61bf1_shard2.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.blobs_change();


--
-- Name: blobs blobs_come; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER blobs_come AFTER INSERT ON posthouse_92c61bf1_shard2.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.blobs_come();


--
-- Name: blobs blobs_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER blobs_go AFTER DELETE ON posthouse_92c61bf1_shard2.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.blobs_go();


--
-- Name: blobs blobs_refused; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER blobs_refused BEFORE INSERT ON posthouse_92c61bf1_shard2.blobs FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.blobs_refused();


--
-- Name: mailbags mailbags_come; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER mailbags_come AFTER INSERT ON posthouse_92c61bf1_shard2.mailbags FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.mailbags_come();


--
-- Name: mailbags mailbags_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER mailbags_go AFTER DELETE ON posthouse_92c61bf1_shard2.mailbags FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.mailbags_go();


--
-- Name: slots slots_go; Type: TRIGGER; Schema: posthouse_92c61bf1_shard2; Owner: -
--

CREATE TRIGGER slots_go AFTER DELETE ON posthouse_92c61bf1_shard2.slots FOR EACH ROW EXECUTE FUNCTION posthouse_92c61bf1_shard2.slots_go();


--
-- Name: blob_leases blob_leases_come; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER blob_leases_come AFTER INSERT ON public.blob_leases FOR EACH ROW EXECUTE FUNCTION public.blob_leases_come();


--
-- Name: blob_leases blob_leases_go; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER blob_leases_go AFTER DELETE ON public.blob_leases FOR EACH ROW EXECUTE FUNCTION public.blob_leases_go();


--
-- Name: blobs blobs_change; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER blobs_change AFTER UPDATE OF bytes, chunks ON public.blobs FOR EACH ROW EXECUTE FUNCTION public.blobs_change();


--
-- Name: blobs blobs_come; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER blobs_come AFTER INSERT ON public.blobs FOR EACH ROW EXECUTE FUNCTION public.blobs_come();


--
-- Name: blobs blobs_go; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER blobs_go AFTER DELETE ON public.blobs FOR EACH ROW EXECUTE FUNCTION public.blobs_go();


--
-- Name: blobs blobs_refused; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER blobs_refused BEFORE INSERT ON public.blobs FOR EACH ROW EXECUTE FUNCTION public.blobs_refused();


--
-- Name: mailbags mailbags_come; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER mailbags_come AFTER INSERT ON public.mailbags FOR EACH ROW EXECUTE FUNCTION public.mailbags_come();


--
-- Name: mailbags mailbags_go; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER mailbags_go AFTER DELETE ON public.mailbags FOR EACH ROW EXECUTE FUNCTION public.mailbags_go();


--
-- Name: slots slots_go; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER slots_go AFTER DELETE ON public.slots FOR EACH ROW EXECUTE FUNCTION public.slots_go();


--
-- Name: node_settings node_settings_node_fkey; Type: FK CONSTRAINT; Schema: posthouse_92c61bf1_shard1; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard1.node_settings
    ADD CONSTRAINT node_settings_node_fkey FOREIGN KEY (node) REFERENCES posthouse_92c61bf1_shard1.nodes(node) ON DELETE CASCADE;


--
-- Name: node_settings node_settings_node_fkey; Type: FK CONSTRAINT; Schema: posthouse_92c61bf1_shard2; Owner: -
--

ALTER TABLE ONLY posthouse_92c61bf1_shard2.node_settings
    ADD CONSTRAINT node_settings_node_fkey FOREIGN KEY (node) REFERENCES posthouse_92c61bf1_shard2.nodes(node) ON DELETE CASCADE;


--
-- Name: node_settings node_settings_node_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.node_settings
    ADD CONSTRAINT node_settings_node_fkey FOREIGN KEY (node) REFERENCES public.nodes(node) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


