CREATE PROCEDURE close_accounts() LANGUAGE plpgsql AS $$ BEGIN DELETE FROM account; END $$;
CREATE PROCEDURE close_year() LANGUAGE plpgsql AS $$ BEGIN CALL close_accounts(); END $$;
