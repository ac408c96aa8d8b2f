---
- name: Apply the policy from a temporary copy
  check_mode: false
  block:
    - name: Create a directory for the policy
      ansible.builtin.tempfile:
        state: directory
      register: drover_upload
      changed_when: false

    - name: Copy the policy
      ansible.builtin.copy:
        src: "{{ drover_policy }}/"
        dest: "{{ drover_upload.path }}"
        mode: "0600"
      diff: false
      changed_when: false
      when: drover_policy != 'built-in'

    - name: Apply the policy
      ansible.builtin.command: >-
        drover policy apply --if-changed --output-as=json {{ drover_policy_options | map('quote') | join(' ') }}
        {{ '--dry-run' if ansible_check_mode else '' }}
        {{ '--built-in' if drover_policy == 'built-in' else drover_upload.path | quote }}
      register: drover_applied
      changed_when: drover_applied.rc == 0 and (drover_applied.stdout | from_json).changed

    - name: Show the decisions that change
      ansible.builtin.debug:
        var: drover_applied.stderr_lines
      when: drover_applied is changed # noqa: no-handler
  always:
    - name: Delete the copy of the policy
      ansible.builtin.file:
        path: "{{ drover_upload.path }}"
        state: absent
      changed_when: false
