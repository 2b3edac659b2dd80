-- A dump of the lease table that the release's runtime created, after one run of the job "report".
CREATE TABLE public.fencing_lease (
    id character varying(200) NOT NULL,
    status character varying(16) NOT NULL,
    run_at timestamp with time zone NOT NULL,
    lease_epoch bigint DEFAULT 0 NOT NULL,
    lease_expires_at timestamp with time zone,
    worker character varying(100)
);
INSERT INTO public.fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker) VALUES ('!fencing:purged', 'done', '2027-01-04 09:21:32.144607+00', 1799054492144607, NULL, NULL);
INSERT INTO public.fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker) VALUES ('report', 'done', '2027-01-04 09:21:32.214787+00', 1799054492144608, NULL, 'old');
ALTER TABLE ONLY public.fencing_lease
    ADD CONSTRAINT fencing_lease_pkey PRIMARY KEY (id);
CREATE INDEX fencing_lease_held ON public.fencing_lease USING btree (lease_expires_at) WHERE ((status)::text = 'claimed'::text);
