/** A shop's inventory service, with deliberate fencing violations. */
@FencedTable("inventory")
@ClaimTable("jobs")
package com.example.inventory;

import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.FencedTable;
