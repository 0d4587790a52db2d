<div class="columns">
  <label>Password<input type="password" name="password" required autocomplete="new-password"></label>
  <label>Again<input type="password" name="again" required autocomplete="new-password"></label>
</div>
