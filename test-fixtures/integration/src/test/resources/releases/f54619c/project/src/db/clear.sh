#!/bin/sh
psql -c "DELETE FROM inventory"
