package io.tidemark.controller.storage;

import io.tidemark.sim.LevelCost;

class EntryCacheTest {
    @LevelCost.Check
    void theCostOfAnEntryStaysLevel() {
        EntryCache cache = new EntryCache(1 << 20);
        LevelCost.require(EntryCache.MAX_RECENT, index -> cache.add(index, new byte[1]));
    }
}
