-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- $schema$ looks as a quoted string begins; nothing closes it, so a template fills it in.
-- expect: UnfencedWrite
TRUNCATE $schema$.inventory;

-- expect: UnverifiableWrite
UPDATE $table$ SET quantity = (SELECT max(quantity) FROM $table$);

DELETE FROM $prefix$supplier WHERE id = 1;

-- expect: MissingEpochPredicate
UPDATE inventory SET note = $note$a; b$note$;

CREATE FUNCTION refresh() RETURNS void AS $body$ BEGIN PERFORM 1; END $body$ LANGUAGE plpgsql;
