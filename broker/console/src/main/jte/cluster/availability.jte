@param boolean isAvailable
@if(isAvailable)<span class="badge good">Available</span>@else<span class="badge bad">Unavailable</span>@endif
