-- Unlike the migrations that follow it, this file is input to the release.
CREATE TABLE wallet (id BIGINT PRIMARY KEY, balance INT);
