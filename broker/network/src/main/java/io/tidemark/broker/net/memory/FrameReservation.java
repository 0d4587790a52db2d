package io.tidemark.broker.net.memory;

import io.tidemark.common.port.Shard;

/** The memory of one frame, or its place in the queue for it. Owned by the connection's shard. */
public final class FrameReservation {
    private final MemoryLane lane;
    private final Shard shard;
    private final int bytes;
    private final Runnable whenGranted;

    /** Once it is requested, only the lane's shard uses this. */
    private String user;
    private boolean isGranted;
    private boolean hasWaited;
    private boolean isStalled;
    private boolean isReleased;

    FrameReservation(MemoryLane lane, Shard shard, String user, int bytes, Runnable whenGranted) {
        this.lane = lane;
        this.shard = shard;
        this.user = user;
        this.bytes = bytes;
        this.whenGranted = whenGranted;
    }

    String user() {
        return user;
    }

    void setUser(String newUser) {
        user = newUser;
    }

    public int bytes() {
        return bytes;
    }

    public boolean isGranted() {
        return isGranted;
    }

    /** Returns whether it was not granted at once. */
    public boolean hasWaited() {
        return hasWaited;
    }

    /** Returns whether more than half of its kind of memory is in use. */
    public boolean isMemoryScarce() {
        return lane.isHalfFull();
    }

    void request() {
        isGranted = lane.shard().inShard() && lane.tryGrant(this);
        hasWaited = !isGranted;
        if (hasWaited)
            lane.shard().dispatch(() -> lane.enqueue(this), () -> {});
    }

    /** Called on the lane's shard when its turn has come. */
    void onGranted() {
        shard.dispatch(() -> {
            isGranted = true;
            if (!isReleased)
                whenGranted.run();
        }, () -> {});
    }

    /**
     * Moves a granted frame to the share of {@link FrameMemory#SLOW_SENDERS}. It must not be read until it is granted
     * again, which may happen within this call.
     *
     * @param keptBytes the memory that it holds meanwhile
     */
    public void demote(int keptBytes) {
        isGranted = false;
        hasWaited = true;
        lane.shard().dispatch(() -> lane.demote(this, keptBytes), () -> {});
    }

    /** Sets whether the client has stopped sending the frame. */
    public void setStalled(boolean isNowStalled) {
        if (isNowStalled != isStalled)
            lane.addStalled(isNowStalled ? bytes : -bytes);
        isStalled = isNowStalled;
    }

    /** Returns whether it is one of the stalled frames that keep others waiting. */
    public boolean isInTheWay() {
        return isStalled && lane.isCloggedByStalled();
    }

    /** Returns the memory, or leaves the queue. Must be called once. */
    public void release() {
        isReleased = true;
        setStalled(false);
        lane.shard().dispatch(() -> lane.release(this), () -> {});
    }
}
